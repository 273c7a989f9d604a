import assert from 'node:assert/strict';
import { test } from 'node:test';
import { MEMBER, after, opened } from './sample.js';
import { DemoWelcome, runInDemo } from './page/demo.js';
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
