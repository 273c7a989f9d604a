import js from '@eslint/js';
import globals from 'globals';

/** Each of these modules of the browser client may import only those before it. */
const LAYERS = ['lines', 'threads', 'counts', 'screen', 'writing', 'archiving'];

const importOrder = LAYERS.map((name, at) => {
  const regex = `/(${LAYERS.slice(at).join('|')})\\.js$`;
  const message = `Import only earlier modules of: ${LAYERS.join(', ')}.`;
  return {
    files: [`**/dchat/web/*/${name}.js`],
    rules: { 'no-restricted-imports': ['error', { patterns: [{ regex, message }] }] },
  };
});

export default [
  js.configs.recommended,
  ...importOrder,
  {
    linterOptions: { reportUnusedDisableDirectives: 'error' },
    rules: {
      'array-callback-return': 'error',
      eqeqeq: ['error', 'smart'],
      'no-eval': 'error',
      'no-self-compare': 'error',
      'no-template-curly-in-string': 'error',
      'no-unmodified-loop-condition': 'error',
      'no-unused-expressions': 'error',
      'no-var': 'error',
      'prefer-const': 'error',
    },
  },
  { files: ['**/src/main/**'], languageOptions: { globals: globals.browser } },
  { ignores: ['**/src/main/**'], languageOptions: { globals: globals.node } },
];
