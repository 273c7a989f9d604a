/** What the browser client's sources may import. These rules also apply to older files. */

/** Each of these modules may import only those before it. */
const LAYERS = ['lines', 'threads', 'counts', 'screen', 'writing', 'archiving'];

/** The start of the page, `app/` itself, and two modules that feed stored events and messages through it. */
const MAY_IMPORT_APP = ['app.js', 'app/*.js', 'threads/replies.js', 'offline/reading.js'];

const NO_APP = { regex: '/app[/.]', message: 'app/ imports every feature, so features may only use its types.' };

const restricted = (...patterns) => ({ 'no-restricted-imports': ['error', { patterns }] });

export default [
  { linterOptions: { noInlineConfig: true, reportUnusedDisableDirectives: 'off' } },
  {
    files: ['**/dchat/web/**/*.js'],
    ignores: MAY_IMPORT_APP.map((file) => `**/dchat/web/${file}`),
    rules: restricted(NO_APP),
  },
  ...LAYERS.map((name, at) => ({
    files: [`**/dchat/web/*/${name}.js`],
    rules: restricted(NO_APP, {
      regex: `/(${LAYERS.slice(at).join('|')})\\.js$`,
      message: `Import only earlier modules of: ${LAYERS.join(', ')}.`,
    }),
  })),
];
