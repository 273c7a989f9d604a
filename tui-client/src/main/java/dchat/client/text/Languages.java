package dchat.client.text;

/** The names of a code block's language, as in the browser client's {@code languages.js}. */
public final class Languages {
  private static final String NAMES =
      """
      bash sh shell zsh c h cpp c++ cc cxx hpp csharp c# cs css diff patch docker dockerfile
      containerfile go golang hcl terraform tf java javascript js jsx mjs cjs json jsonc jsonl
      kotlin kt kts python py python3 ruby rb rust rs sql psql postgres postgresql mysql sqlite toml
      typescript ts tsx xml html yaml yml text txt plain plaintext console terminal shell-session
      log output md markdown csv ini conf properties php swift scala groovy gradle dart lua perl r
      elixir erlang haskell clojure objc objective-c powershell ps1 bat fish makefile cmake nginx
      nix zig http graphql proto protobuf scss less vue svelte json5 latex mermaid promql
      env jinja make vim cmd matlab julia asm assembly vb vba pascal fortran lisp ocaml fsharp
      solidity verilog glsl cuda arduino gdscript tex svg xaml apache regex dax sass pwsh batch
      """;

  /** Matches a language at the end of a line, or nothing. Any other first line is code. */
  public static final String PATTERN =
      " ?(?i:" + String.join("|", NAMES.replace("+", "\\+").split("\\s+")) + "|) ?(?=\n)";

  private Languages() {}
}
