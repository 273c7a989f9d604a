// @ts-check
/** Splits code into tokens, in a Web Worker. The build puts Prism in front of this script. */

const { Prism: prism } = /** @type {any} */ (globalThis);

/** Prism's token types by colour. The first of each names the colour, and the empty one resets it. */
const COLOURS = [
  'comment prolog doctype',
  'keyword tag selector atrule important',
  'string char regex attr-value',
  'number boolean null constant symbol variable',
  'function class-name builtin key property attr-name annotation',
  ' interpolation',
].map((types) => types.split(' '));

/** @param {string} type */
const colourOf = (type) => COLOURS.find((types) => types.includes(type))?.[0];

/** @param {any} token @param {string} colour @param {[string, string][]} tokens */
function flatten(token, colour, tokens) {
  const last = tokens.at(-1);
  if (Array.isArray(token)) token.forEach((inner) => flatten(inner, colour, tokens));
  else if (token.type) flatten(token.content, colourOf(token.type) ?? colourOf(token.alias) ?? colour, tokens);
  else if (last?.[1] === colour) last[0] += token;
  else tokens.push([token, colour]);
  return tokens;
}

addEventListener('message', ({ data: { code, language } }) => {
  try {
    postMessage(flatten(prism.tokenize(code, prism.languages[language]), '', []));
  } catch {
    // Deeply nested code overflows the stack.
    postMessage([]);
  }
});
postMessage('ready');
