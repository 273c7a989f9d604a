import assert from 'node:assert/strict';
import { test } from 'node:test';
import { titleOf } from './accounts/directory.js';
import { run } from './composer/slash.js';
import { parse } from './composer/writing.js';
import { AT, MEMBER, after, opened, receive, texts } from './sample.js';

const GROUP = { from: 'Carl', to: 'ann,bob', participants: ['ann', 'bob', 'Carl'] };
const dm = (index, people) => ['dm', { index, id: `d${index}`, text: `text ${index}`, at: AT, ...people }];

test('a group, a pair and notes are three conversations', () => {
  const [model, commands] = receive(
    opened({ me: MEMBER }),
    dm(3, GROUP),
    dm(4, { from: 'Carl', to: 'ann' }),
    dm(5, { from: 'ann', to: 'ann' }),
  );
  const directs = Object.values(model.chats).filter(({ kind }) => kind === 'direct');
  assert.deepEqual(
    directs.map((chat) => [titleOf(model, chat), chat.unread]),
    [
      ['bob, Carl', 1],
      ['Carl', 1],
      ['ann (you)', 0],
    ],
  );
  assert.deepEqual(
    commands.map(({ chat }) => chat),
    ['@bob,Carl', '@Carl'],
  );
});

test('typing, reactions, edits and read markers reach the group', () => {
  const [model] = receive(
    opened({ me: MEMBER }),
    dm(3, GROUP),
    ['typing', { user: 'bob', participants: GROUP.participants }],
    ['dm_reaction_add', { ...GROUP, message: 'd3', emoji: '👍' }],
    ['dm_edit', { ...GROUP, message: 'd3', text: 'better' }],
    ['read', { user: 'bob,Carl', marker: 3 }],
  );
  const { lines, typing, unread } = model.chats['@bob,Carl'];
  assert.deepEqual(
    [lines[0].text, lines[0].reactions, 'bob' in typing, unread],
    ['better', { '👍': ['Carl'] }, true, 0],
  );
});

test('order, capitals and the own name make no second conversation', () => {
  const [model] = receive(after(opened({ me: MEMBER }), { type: 'open', chat: '@carl,ANN,BOB' }), dm(3, GROUP));
  assert.deepEqual([Object.keys(model.chats).length, texts(model, model.pane.chat)], [3, ['text 3']]);
});

test('/dm takes names with commas, and what follows a space is the text', () => {
  const type = (text) => {
    const done = [];
    const actions = new Proxy(
      {},
      {
        get:
          () =>
          (...given) =>
            void done.push(given),
      },
    );
    return run(parse(text), opened({ me: MEMBER }, dm(3, GROUP)), actions) || done.at(-1);
  };
  assert.deepEqual(type('/dm @carl,@bob,ann lunch?'), ['@bob,Carl', 'lunch?']);
  assert.deepEqual(type('/dm bob carl'), ['@bob', 'carl']);
  assert.deepEqual(type('/dm ANN'), ['@ann']);
  assert.deepEqual(type('/dm'), [{ kind: 'new-direct' }]);
  assert.deepEqual(type('/dm a,b,c,d,e,f,g,h,ann'), ['@a,b,c,d,e,f,g,h']);
  assert.match(type('/dm a,b,c,d,e,f,g,h,i'), /at most 9 people/);
  assert.match(type('/dm bob, carl'), /commas without spaces/);
});
