/** Runs the cases of places.json and next-unread.json, which the terminal shares, on the simulation's page and node. */

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { nextStop } from './reading/next-unread.js';
import { Dice } from './simulation/dice.js';
import { Network, URLS, settle } from './simulation/network.js';
import { READER } from './simulation/node.js';
import { Page, Profile, ROWS, showsEnd } from './simulation/page.js';

const casesIn = (name) => JSON.parse(readFileSync(`${process.env.EXAMPLES}/${name}.json`, 'utf8')).cases;
const ignore = () => {};

/** A page on a network without faults. */
class Desk {
  network = new Network(new Dice(1));

  constructor(...rooms) {
    this.network.install();
    this.network.isCalm = true;
    for (const node of [this.network.leader, this.network.follower]) node.pageSize = 20;
    for (const room of rooms) this.commit('bob', `#${room}`, '');
  }

  commit(user, chat, path, body) {
    const start = chat === '@bob' ? `/v1/dms/${READER}` : `/v1/rooms/${chat.slice(1)}`;
    return this.network.commit({ user, method: 'PUT', path: start + path, body }).data.index;
  }

  post = (chat, body) => this.commit('bob', chat, `/messages/m${this.network.leader.index + 1}`, body);

  start() {
    const listeners = { onShown: ignore, onEnd: ignore, trace: ignore };
    this.page = new Page({ profile: new Profile(), current: '#general', origin: URLS[0], ...listeners });
    return this.rest();
  }

  async rest() {
    const { network, page } = this;
    for (let quiet = 0; quiet < 3; quiet = network.inFlight.length ? 0 : quiet + 1) {
      network.replicate(Infinity);
      network.push(Infinity);
      for (let left = network.inFlight.length; left > 0; left--) network.deliver();
      await settle();
      page.paint();
      await network.pass(1500);
    }
  }
}

async function runCase({ steps, opens, back }, inThread) {
  const desk = new Desk('ops');
  const root = inThread && desk.post('#ops', { text: 'root' });
  const thread = inThread ? `m${root}` : undefined;
  const marker = `${inThread ? `/messages/${thread}` : ''}/read-marker`;
  if (inThread) desk.commit(READER, '#ops', `/messages/${thread}/follow`);
  const indexes = [0];
  const post = (count, text = 'hello') => {
    for (let left = count; left > 0; left--) indexes.push(desk.post('#ops', { text, thread }));
  };
  post(200);
  desk.commit(READER, '#ops', '/read-marker', { index: root || indexes[200] });
  desk.commit(READER, '#ops', marker, { index: indexes[200] });
  await desk.start();
  const { page, network } = desk;
  const view = () => page.views().at(-1);
  let place, mention;
  const actions = {
    post,
    mention() {
      post(1, `@${READER}`);
      mention = indexes.at(-1);
    },
    async skip(count) {
      page.setFocus(false);
      post(count);
      await desk.rest();
      page.comeBack();
    },
    open: () => page.dispatch({ type: 'open', chat: '#ops', thread }),
    leave: () => page.dispatch({ type: 'open', chat: '#general' }),
    up: () => page.scroll(view(), -ROWS),
    down: () => page.scroll(view(), ROWS),
    end: () => view().tell({ type: 'latest' }),
    'go to skipped': () => view().tell({ type: 'first-unread' }),
    'look up old': () => page.dispatch({ type: 'link', index: indexes[20] }),
    'look up mention': () => page.dispatch({ type: 'link', index: mention }),
    back: () => view().tell({ type: 'back' }),
    note: () => (place = view().screen.top),
    send: () => view().tell({ type: 'send', chat: '#ops', text: 'hi', id: 'x1', at: '2026-11-20T12:00Z', who: READER }),
    read: () => view().tell({ type: 'mark-read', chat: '#ops' }),
    'read all': () => page.dispatch({ type: 'mark-all-read' }),
    mute: () => page.dispatch({ type: 'mute', chat: '#ops', muted: true }),
    'read elsewhere': (number) => desk.commit(READER, '#ops', marker, { index: indexes[number] }),
    'unread elsewhere': (number) => desk.commit(READER, '#ops', '/unread', { index: indexes[number] }),
    disconnect() {
      network.offline = true;
      network.breakStreams();
    },
    connect() {
      network.offline = false;
      page.connection.restart();
    },
  };
  async function perform(step) {
    const [, name, number] = step.match(/^(.*?) ?(\d*)$/);
    page.pressKey();
    await actions[name](Number(number));
    await desk.rest();
  }

  for (const step of steps) await perform(step);
  const { leader } = network;
  const [firstUnread] = inThread ? leader.unreadIn(leader.messageAt(root)) : leader.news(leader.named('ops'));
  await perform('open');
  const numbers = view().screen.lines.map(({ index }) => indexes.indexOf(index));
  if (opens === 'end') assert.ok(showsEnd(view()), `shows ${numbers}`);
  else if (opens === 'place') assert.equal(numbers[0], indexes.indexOf(place));
  else
    assert.ok(
      numbers.includes(opens === 'first unread' ? indexes.indexOf(firstUnread.index) : opens),
      `shows ${numbers}`,
    );
  if (back === 'none') assert.deepEqual(view().pane.back, []);
  if (back !== 'place') return;
  view().tell({ type: 'back' });
  await desk.rest();
  assert.equal(view().screen.top, place);
}

for (const one of casesIn('places')) {
  test(`place: ${one.name}`, () => runCase(one, false));
  if (one.inThreads !== false) test(`place in a thread: ${one.name}`, () => runCase(one, true));
}

for (const { name, steps, visits } of casesIn('next-unread')) {
  test(`next unread: ${name}`, async () => {
    const desk = new Desk('a', 'b', 'c');
    for (const [chat, what] of steps.map((step) => step.split(' '))) {
      if (what === 'mute') desk.commit(READER, chat, '/notifications', { level: 'muted' });
      for (let left = { text: 1, mention: 1, screens: 60 }[what]; left > 0; left--)
        desk.post(chat, { text: what === 'mention' ? `@${READER}` : 'hello' });
    }
    await desk.start();
    const { page } = desk;
    const visited = [];
    while (visited.length < visits.length) {
      page.pressKey();
      page.dispatch(nextStop(page.model));
      await desk.rest();
      visited.push(page.model.pane.chat);
    }
    assert.deepEqual(visited, visits);
    assert.ok(Object.values(page.model.chats).every(({ kind, mentions }) => kind === 'direct' || !mentions));
  });
}
