/** What the person at the page writes. Each action has one right effect on the draft and the outbox. */

import assert from 'node:assert/strict';
import { changed, changesIn, draftOf } from '../composer/writing.js';
import { MAIN, threadOf, threadPane } from '../state/panes.js';
import { URLS } from './network.js';
import { READER } from './node.js';
import { EMOJI } from './others.js';

export const contentOf = ({ text, about, aside = '', files = [], alsoInRoom }) => ({
  ...{ text, act: about?.act, target: about?.line.id, aside },
  ...{ files: files.map(({ id }) => id), alsoInRoom: Boolean(alsoInRoom) },
});

/** The end of an edit brings back the text that it has put aside. */
const plain = (draft) => ({
  ...draft,
  ...{ text: draft.act === 'edit' ? draft.aside : draft.text, act: undefined, target: undefined, aside: '' },
});

/** Returns the actions that are possible in a pane: a weight, a function and the name by which a seed chooses it. */
export function writing(page, { chat, pane, screen, tell }, dice, referee) {
  if (!page.model.chats[chat.key] || chat.gone) return [];
  const { deliveries } = referee;
  const thread = threadOf(pane.id) || undefined;
  const shown = (line) => changed(line, changesIn(page.model.outbox).get(line.id));
  const lines = (screen.lines ?? []).filter((line) => !shown(line).deleted);
  const [line, own] = [dice.pick(lines), dice.pick(lines.filter(({ user }) => user === READER))];
  const draft = (id = pane.id) => contentOf(draftOf(page.model, chat.key, id));

  function expectDraft(message, expected) {
    tell({ chat: chat.key, ...message });
    assert.deepEqual(draft(), expected, `wrong draft: after ${message.type}`);
  }

  function submit(message, meant, after = draft()) {
    const id = referee.newId();
    deliveries.expect(id, meant);
    expectDraft({ id, at: new Date(Date.now()).toISOString(), who: READER, ...message }, after);
    return id;
  }

  function type() {
    const word = draft().act === 'edit' ? referee.newId() : referee.typed(chat, page.model.cursor);
    const text = `${draft().text} ${word}${dice.chance(0.1) ? ' @bob' : ''}`.trim();
    expectDraft({ type: 'draft', text }, { ...draft(), text });
  }

  function send() {
    if (dice.chance(0.7) || draft().act === 'edit') type();
    const { text, act, target, files, alsoInRoom } = draft();
    if (act === 'edit') {
      submit({ type: 'send', text }, { kind: 'edit', target, text }, plain(draft()));
      if (own?.id === target) assert.equal(shown(own).text, text, 'wrong preview: of an edit');
    } else if (text) {
      if (!thread && page.model.pane.atEnd) referee.skipped(chat, page.model.cursor);
      const meant = { kind: 'post', text, replyTo: target, files, thread, alsoInRoom };
      submit({ type: 'send', text }, meant, contentOf({ text: '' }));
      assert.ok(page.views().find((view) => view.pane.id === pane.id).pane.atEnd, 'wrong start: after sending');
    }
  }

  function begin(act, about) {
    const present = draftOf(page.model, chat.key, pane.id);
    const isUnsaved = draft().act === 'edit' && present.text !== present.about.line.text;
    const before = plain(draft());
    const texts = act === 'edit' && { text: shown(about).text, aside: before.text };
    const expected = isUnsaved ? draft() : { ...before, ...texts, act, target: about.id };
    expectDraft({ type: 'about', about: { act, line: about } }, expected);
    if (dice.chance(0.6)) send();
  }

  function attach() {
    const { files } = draft();
    const id = referee.newId();
    if (files.length > 1) expectDraft({ type: 'detach', id: files[0] }, { ...draft(), files: files.slice(1) });
    else expectDraft({ type: 'attach', files: [{ id, name: id, size: 3e6 }] }, { ...draft(), files: [...files, id] });
  }

  function alsoToRoom() {
    const alsoInRoom = !draft().alsoInRoom;
    expectDraft({ type: 'also-in-room', alsoInRoom }, { ...draft(), alsoInRoom });
    if (dice.chance(0.6)) send();
  }

  function react() {
    const emoji = dice.pick(EMOJI);
    const has = () => Boolean(shown(line).reactions?.[emoji]?.includes(READER));
    for (let left = dice.pick([1, 1, 2, 3]); left > 0; left--) {
      const adds = !has();
      const unsent = page.model.outbox.filter((one) => one.target === line.id && one.emoji === emoji && !one.tried);
      const id = submit({ type: 'react', line, emoji }, { kind: adds ? 'react' : 'unreact', target: line.id, emoji });
      assert.equal(has(), adds, 'wrong preview: of a reaction');
      // Two clicks may cancel each other.
      if (unsent.length) for (const one of [...unsent, { id }]) deliveries.excuse(one.id);
    }
  }

  function remove() {
    submit({ type: 'remove', target: own.id }, { kind: 'delete', target: own.id });
    assert.ok(shown(own).deleted, 'wrong preview: of a deletion');
  }

  function forward() {
    const target = dice.pick(Object.values(page.model.chats).filter(({ gone }) => !gone));
    const text = `${referee.typed(target, page.model.cursor)}\n${URLS[0]}/#/message/${line.index}`;
    submit({ type: 'tell', chat: target.key, text, forwardedTo: target.key }, { kind: 'post', text });
  }

  function resolve({ id, text, kind, files = [], thread: root }) {
    const type = dice.pick(['retry', 'retry', 'drop', kind ? 'retry' : 'rewrite']);
    const input = root ? threadPane(root) : MAIN;
    const before = plain(draft(input));
    if (!kind) referee.reconsidered(text, type);
    if (type === 'retry') deliveries.retry(id);
    else deliveries.withdraw(id);
    page.dispatch({ type, id });
    referee.count(type);
    if (type !== 'rewrite') return;
    const expected = [`${text}\n${before.text}`.trim(), [...files.map((file) => file.id), ...before.files]];
    assert.deepEqual([plain(draft(input)).text, draft(input).files], expected, 'wrong draft: after rewrite');
  }

  /** Unless the page warns, no node has the message or will get it. */
  function discard({ id, text }) {
    referee.reconsidered(text, 'drop');
    page.dispatch({ type: 'set', change: { notice: '' } });
    page.dispatch({ type: 'drop', id });
    if (referee.count('discarded in doubt', page.model.notice)) return deliveries.abandon(id);
    referee.count('discarded for certain');
    assert.ok(!deliveries.withdraw(id).index, `discarded silently: ${id}`);
  }

  const queue = page.model.outbox.filter((one) => one.chat === chat.key && one.thread === thread && !one.kind);
  const held = queue.findLast(
    (one, at) => one.state === 'waiting' && !one.files && queue.slice(0, at).some(({ files }) => files),
  );

  function sendNow() {
    for (const { id, files } of queue) if (!files && id <= held.id) deliveries.hurry(id);
    tell({ type: 'send-now', id: held.id });
  }

  const rejected = page.model.outbox.find((one) => one.state === 'rejected' && one.chat === chat.key);
  const unsent = dice.pick(queue.filter(({ state }) => state !== 'rejected' && state !== 'sent'));
  return [
    [2, type, 'type'],
    [4, send],
    [1, () => [send, send, send].forEach((one) => one()), 'hurry'],
    line && [2, react, 'react'],
    line && [2, () => begin('reply', line), 'quote'],
    line && [1, forward, 'forward'],
    own && [4, () => begin('edit', own), 'edit'],
    own && [2, remove, 'delete'],
    draft().act && [2, () => expectDraft({ type: 'about', about: null }, plain(draft()))],
    [2, attach, 'attach'],
    thread && [5, alsoToRoom, 'also in room'],
    held && [6, sendNow],
    unsent && [1, () => discard(unsent), 'discard'],
    rejected && [6, () => resolve(rejected)],
  ].filter(Boolean);
}
