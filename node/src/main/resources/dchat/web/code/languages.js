// @ts-check
/** The languages that get colours. `Bundle.java` lists Prism's grammars for them. */

/** Each name, followed by its aliases and file extensions. */
const LANGUAGES = [
  'bash sh shell zsh',
  'c h',
  'cpp c++ cc cxx hpp',
  'csharp c# cs',
  'css',
  'diff patch',
  'docker dockerfile containerfile',
  'go golang',
  'hcl terraform tf',
  'java',
  'javascript js jsx mjs cjs',
  'json jsonc jsonl',
  'kotlin kt kts',
  'python py python3',
  'ruby rb',
  'rust rs',
  'sql psql postgres postgresql mysql sqlite',
  'toml',
  'typescript ts tsx',
  'xml html',
  'yaml yml',
].map((names) => names.split(' '));

/** Other names that people write after the opening backticks. */
const UNCOLOURED =
  `text txt plain plaintext console terminal shell-session log output md markdown csv ini conf properties
  php swift scala groovy gradle dart lua perl r elixir erlang haskell clojure objc objective-c powershell ps1 bat fish
  makefile cmake nginx nix zig http graphql proto protobuf scss less vue svelte json5 latex mermaid promql
  env jinja make vim cmd matlab julia asm assembly vb vba pascal fortran lisp ocaml fsharp solidity verilog glsl cuda
  arduino gdscript tex svg xaml apache regex dax sass pwsh batch`.split(/\s+/);

/** Matches what names a block's language. Any other first line is code. */
export const LANGUAGE = [...LANGUAGES.flat(), ...UNCOLOURED].join('|').replaceAll('+', '\\+');

/** Returns an empty string for an unknown language. @param {string} alias */
export const languageOf = (alias) => LANGUAGES.find((names) => names.includes(alias.toLowerCase()))?.[0] ?? '';

/** An SQLite file is a database, and a file named "go" is a program. @param {string} name */
export const languageOfFile = (name) =>
  languageOf(name.match(/(?<=\.)(?!sqlite)[^.]+$|^(docker|container)file$/i)?.[0] ?? '');
