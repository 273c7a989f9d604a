import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { run } from './composer/slash.js';
import { parse } from './composer/writing.js';
import { announce } from './reminders/announce.js';
import { timeFrom } from './reminders/times.js';
import { MEMBER, after, line, opened, receive, shown } from './sample.js';

const examples = JSON.parse(readFileSync(`${process.env.EXAMPLES}/times.json`, 'utf8'));
process.env.TZ = examples.zone;
const now = Date.parse(examples.now);

test('times are read as people type them', () => {
  for (const [text, time] of Object.entries(examples.times)) assert.equal(timeFrom(text, now), Date.parse(time), text);
  for (const text of examples.unclear) assert.equal(timeFrom(text, now), NaN, text);
});

test('/remind sets, removes or asks for the time of the last message', () => {
  const done = [];
  const actions = {
    change: ({ path, body }) => new Promise(() => done.push([path, body])),
    dialog: ({ kind, line: { id } }) => void done.push([kind, id]),
  };
  const type = (text, me = MEMBER) => run(parse(text), { ...opened({ me }), now }, actions);
  assert.deepEqual([type('/remind 20m'), type('/remind Off'), type('/remind')], ['', '', '']);
  assert.match(type('/remind soon'), /such as/);
  assert.match(type('/remind today 8:00'), /in the past/);
  assert.match(type('/remind 20m', { name: 'gus' }), /account/);
  const path = '/v1/rooms/general/messages/m2/saved';
  assert.deepEqual(done, [
    [path, { remindAt: '2027-03-26T14:50:00.000Z' }],
    [path, { remindAt: null }],
    ['remind', 'm2'],
  ]);
});

test('/remind takes the highlighted message while it is on the screen', () => {
  const target = (id, screen) => {
    const model = after(
      opened({ me: MEMBER }, ['chat', line(3)]),
      { type: 'open', chat: '#general', line: line(id) },
      shown(1, 3),
      screen,
    );
    return run(parse('/remind'), model, { dialog: (dialog) => dialog.line.id });
  };
  assert.deepEqual([target(2, shown(1, 3)), target(1, shown(2, 3)), target(2, shown(1, 1))], ['m2', 'm3', 'm3']);
});

test('an ambiguous hour gets a question', () => {
  const type = (text) => run(parse(text), { ...opened({ me: MEMBER }), personal: true, now }, {});
  for (const [text, question] of Object.entries(examples.questions)) {
    assert.deepEqual([type(`/remind ${text}`), type(`/pause ${text}`)], [question, question]);
  }
  assert.equal(type('/status 3:15 at the dentist'), examples.questions['3:15']);
});

test('a pause or status takes the same forms', () => {
  const model = { ...opened({ me: MEMBER }), personal: true, now };
  for (const [text, time] of Object.entries({ ...examples.times, ...examples.differentAsEnd })) {
    let end;
    run(parse(`/pause ${text}`), model, { dispatch: ({ until }) => void (end = until) });
    assert.equal(Date.parse(end), Date.parse(time), text);
  }
  for (const [word, isEnd] of Object.entries(examples.beginsStatus)) {
    assert.equal(
      run(parse(`/status ${word} off`), model, { dialog: ({ text }) => text }),
      isEnd ? 'off' : `${word} off`,
    );
  }
});

test('a reminder notifies with its message, unless that is gone or notifications are paused', async () => {
  const event = ['reminder', { index: 9, messageIndex: 2 }];
  const [model, [command]] = receive(opened({ me: MEMBER }), event);
  async function told(present, outcome) {
    const all = [];
    const tell = (what) => all.push(what);
    await announce(command, { model: () => present, ask: async () => outcome, notice: tell, notify: tell });
    return all;
  }
  const found = { ok: true, data: line(2) };
  const [notice, news] = await told(model, found);
  assert.deepEqual([notice.index, notice.message.index], [9, 2]);
  assert.match(notice.words, /^Reminder: .*bob in #general: line 2$/);
  assert.deepEqual([news.chat, news.id, news.reminder], ['#general', 'm2', 9]);
  assert.deepEqual(await told(model, { ok: false }), []);
  assert.deepEqual(await told({ ...model, pausedUntil: examples.now }, found), []);
});

test('/remind off changes only a message that is saved, because the call would save any other', () => {
  const done = [];
  const actions = {
    change: ({ body }) => new Promise(() => done.push(body)),
    set: ({ notice }) => void done.push(notice),
  };
  for (const messages of [[line(1)], [line(2, { remindAt: examples.now })]]) {
    const model = { ...opened({ me: MEMBER }), data: { '/v1/saved': { messages } } };
    assert.equal(run(parse('/remind off'), model, actions), '');
  }
  assert.deepEqual(done, ['No reminder of “line 2”.', { remindAt: null }]);
});
