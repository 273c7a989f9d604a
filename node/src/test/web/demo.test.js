import assert from 'node:assert/strict';
import { test } from 'node:test';
import { MEMBER, after, opened } from './sample.js';
import { DemoWelcome, demoOf, runInDemo } from './page/demo.js';
import { Watcher } from './cluster/watcher.js';
import { draftOf } from './composer/writing.js';

test('messages, commands and a draft from before the account existed all arrive', async () => {
  let model = { ...opened({ me: null }), demo: { sample: true } };
  const requests = [];
  const dispatch = (message) => (model = after(model, { pane: model.pane.id, ...message }));
  const actions = {
    dispatch,
    current: () => '#general',
    demo: async (path) => requests.push(path) && { me: MEMBER },
    joinDemo: (me) => dispatch({ type: 'become', me, id: 'a' }),
    send: (chat, text, who) => dispatch({ type: 'send', chat, text, who, id: text }),
  };
  const welcome = new DemoWelcome({ model, actions });
  welcome.lines = ['Ann Lee', 'hello', '/kill leader'];
  welcome.input.current = { value: 'half a sen' };

  await welcome.join('Ann Lee');

  assert.deepEqual(requests, ['join?Ann%20Lee', 'kill/leader']);
  assert.deepEqual(
    model.outbox.map(({ text }) => text),
    ['hello'],
  );
  assert.equal(draftOf(model, '#general').text, 'half a sen');
});

test('the demo takes only its own commands, and none in a real chat', () => {
  assert.equal(runInDemo({ name: 'pause', what: '1h' }, { demo: { sample: true } }, {}), false);
  assert.equal(runInDemo({ name: 'kill', what: 'leader' }, { demo: null }, {}), false);
});

test('a link to a real chat cannot pass for the demo’s, which signs the user out', () => {
  const hash = '#demo=1234.key.owner';

  assert.equal(demoOf({ hostname: '127.0.0.1', hash }).joining, true);
  assert.equal(demoOf({ hostname: 'chat.example.org', hash }), null);
});

test('the hints survive a timeout, and end with the demo', async (t) => {
  let model = { demo: { url: 'http://127.0.0.1:1234', token: 'key', guide: { report: '' } } };
  const watcher = { model: () => model, dispatch: ({ change }) => (model = change) };
  t.mock.method(globalThis, 'fetch', () => Promise.reject(new TypeError('failed')));
  const timeout = t.mock.method(AbortSignal, 'timeout', () => AbortSignal.abort());

  await Watcher.prototype.askDemo.call(watcher, 'input');
  assert.ok(model.demo.guide);

  timeout.mock.mockImplementation(() => new AbortController().signal);
  await Watcher.prototype.askDemo.call(watcher);
  assert.equal(model.demo.guide, undefined);
});
