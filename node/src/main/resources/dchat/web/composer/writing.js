// @ts-check
/**
 * What the reader has written: texts in the input, and messages, edits and reactions on their way. Pure, like update.js.
 * A text belongs to the person who typed it and to the conversation where it was typed. Whatever happens to either, it
 * stays there until that person decides.
 */

import { isDeactivated, titleOf } from '../accounts/directory.js';
import { NOTHING_UNREAD, chatOf, reloaded, whoOf, withChat, withoutPast, withoutSecrets } from '../state/model.js';
import { GENERAL, conversationOf } from '../state/conversation.js';
import { forget } from '../state/forget.js';
import { MAIN, chatOfDraft, draftKey, isOpen, linesIn, openThread, threadOf, threadOfDraft, threadPane, turned, withPane, withThread, withoutStops } from '../state/panes.js';
import { caughtUp, withOverlooked } from '../reading/screen.js';
import { followRenames, sharedId } from '../rooms/renaming.js';
import { joined } from '../rooms/preferences.js';
import { withReaction } from '../state/lines.js';
import { withOpened } from '../threads/threads.js';
import { aheadOf, orderOf } from './outbox.js';
import { homeOf } from '../accounts/limited.js';
/** @import { Key } from '../state/conversation.js' */

/**
 * @typedef {import('../state/model.js').Model} Model
 * @typedef {import('../state/model.js').Draft} Draft
 * @typedef {import('../state/model.js').Line} Line
 * @typedef {import('../state/model.js').Outgoing} Outgoing
 * @typedef {import('../app/update.js').Result} Result
 */

/** @param {Model} model @param {Key} [chat] @returns {Draft} */
export const draftOf = (model, chat = model.pane.chat, pane = MAIN) => model.drafts[draftKey(chat, pane)] ?? { text: '' };

/** @param {Draft} draft @param {string} text @param {boolean} [isMarked] @returns {Draft} */
const withText = ({ hasMarkup, ...draft }, text, isMarked) => ({ ...draft, text, ...(isMarked && { hasMarkup: true }) });

/** @param {Model} model @param {Key} chat @param {string} pane @param {Draft} draft @returns {Model} */
function withDraft(model, chat, pane, draft) {
  const key = draftKey(chat, pane);
  const { [key]: before, ...drafts } = model.drafts;
  const conversationId = sharedId(before?.conversationId, chatOf(model, chat).conversationId);
  const placed = { ...draft, ...(conversationId !== undefined && { conversationId }) };
  return { ...model, drafts: draft.text || draft.about || draft.alsoInRoom || draft.files?.length ? { ...drafts, [key]: placed } : drafts };
}

/** Includes slips such as "/dm@bob" and "/dm,bob", which would otherwise post a private text. */
const COMMAND = /^\/([a-z\d-]+|\?)(?:(?:[\s\p{Cf}]+|(?=[@#])|(?=[,;:])(?<=\/(?:dm|msg|query)))([^]*))?$/iu;

/**
 * Reads what was typed: a command, or a text to send. "/home/ann/notes" and "// a comment" are texts, and "//x" sends "/x". Blanks and
 * invisible characters before the slash don't count, because "/dm" would otherwise be posted together with what follows.
 *
 * @param {string} typed @param {string} [pasted] the first word of a paste, which keeps both slashes
 * @returns {{text: string} | {name: string, what: string}}
 */
export function parse(typed, pasted) {
  const visible = typed.replace(/^[\s\p{Cf}\p{Cc}]+/u, '');
  if (typed.startsWith('//')) return { text: COMMAND.test(typed.slice(1)) && typed.split(/\s/)[0] !== pasted ? typed.slice(1) : typed };
  const [, name, what = ''] = visible.match(COMMAND) ?? [];
  return name ? { name: name.toLowerCase(), what: what.trim() } : { text: typed };
}

/** Whether a text that is no command may be a mistyped one, such as "/dm.bob". Its shape doesn't tell it from a path. @param {string} typed */
export const mayBeSlip = (typed) => /^[\s\p{Cf}\p{Cc}]*(?:\/(?!\/)|／)/u.test(typed);

/** Whether a draft would be posted where it is typed. @param {string} text */
const isMessage = (text) => !/^\s*\/?$/.test(text) && ('text' in parse(text) || /^\/me\s/i.test(text));

/** A message has at most so many files. */
export const MOST_FILES = 10;

/** Files that go with the next message. An edited one keeps its own. @param {Model} model @param {Key} [chat] */
export function attachedTo(model, chat, pane = MAIN) {
  const { about, files = [] } = draftOf(model, chat, pane);
  return about?.act === 'edit' ? [] : files;
}

/** The draft without the message that it answers or edits. @param {Draft} draft @returns {Draft} */
const alone = ({ text, about, aside = '', files, alsoInRoom, hasMarkup }) =>
  ({ ...(about?.act === 'edit' ? { text: aside } : withText({ text }, text, hasMarkup)), ...(files?.length && { files }), ...(alsoInRoom && { alsoInRoom }) });

/** @param {Draft} draft */
const hasUnsavedEdit = ({ text, about }) => about?.act === 'edit' && text.trim() && text !== about.line.text;
const FINISH_EDIT = 'Save or cancel your edit first.';

/** @param {Draft} draft @param {import('../files/files.js').SharedFile[]} more @returns {Draft} */
const withFiles = (draft, more) => ({ ...draft, files: [...(draft.files ?? []), ...more].slice(0, MOST_FILES) });

/** Why the reader can't write there now; empty if nothing is in the way. @param {Model} model @param {Key} chat @param {string | null} [thread] */
export const obstacle = (model, chat, thread) => model.me?.ended || model.chats[chat]?.gone
  || (chat === '@dchat' && 'The cluster warns owners here. It doesn’t read replies.')
  || (model.chats[chat]?.archived ? `${chat} is archived. You can read and search it, but not write.` : readOnly(model, chat, thread));

/** The same for a conversation that goes on without the reader's messages. @type {typeof obstacle} */
export function readOnly(model, key, thread) {
  const chat = chatOf(model, key);
  if (chat.kind === 'room') return chat.mayPost === false && !thread ? 'Only some people can post here. You can reply in threads.' : '';
  // Any name but that of an erased account may have passed to a new one, which only a node knows.
  if (/^@account-\d+$/.test(key) && model.deletedPartners.includes(chat.name)) return 'You can’t write to a deleted account.';
  return chat.people.every((name) => isDeactivated(model, name)) ? 'You can’t write to a deactivated account.' : '';
}

/** @param {Outgoing} line */
const isText = (line) => !line.kind || line.kind === 'edit';

/** Whether a pane shows an unsent message. A closed thread leaves its own to the conversation. @param {Model} model @param {Outgoing} line @param {import('../state/panes.js').Pane} pane */
export const isShownIn = (model, { chat, thread }, pane) =>
  chat === pane.chat && threadOf(pane.id) === (thread === openThread(model)?.id ? thread : undefined);

/** Whether a conversation has a text that nobody else has. @param {Model} model @param {Key} chat */
export const hasText = (model, chat) =>
  Object.entries(model.drafts).some(([key, { text, files }]) => chatOfDraft(key) === chat && (text.trim() || files?.length))
  || model.outbox.some((line) => line.chat === chat && isText(line));

/** Returns the reader's drafts, and what the outbox hasn't sent for them. @param {Model} model */
export const unsentOf = (model) => [
  ...Object.entries(model.drafts).filter(([, { text, aside, files }]) => text.trim() || aside || files?.length).map(([key, draft]) => ({ ...draft, chat: chatOfDraft(key) })),
  ...model.outbox.filter((line) => line.who === whoOf(model.me) && line.state !== 'sent'),
];

/**
 * Drops the messages of a conversation that the reader can't use any more. Its name stays if the reader is there or has
 * written there.
 *
 * @param {Model} before @param {Key} key @param {string} gone the reason
 * @returns {Model}
 */
export function lost(before, key, gone) {
  const model = withPane(forget(before, (chat) => chat === key), { origin: withoutStops(before.pane.origin, key) });
  if (isOpen(model, key) || hasText(model, key)) {
    const [emptied] = reloaded(withChat(model, key, { gone: undefined }), key);
    const next = isOpen(model, key) ? withThread(emptied, { gone: true, problem: gone }) : emptied;
    return withChat(next, key, { gone, topic: '', edit: undefined, ...NOTHING_UNREAD, typing: {} });
  }
  const { [key]: removed, ...chats } = model.chats;
  return { ...model, chats };
}

/** Whether a node wouldn't list this direct conversation. @param {import('../state/model.js').Chat} chat */
const isUnlisted = ({ kind, lines, older, live, lastIndex, starred, level = 'all', unlistedAt = -1 }) =>
  lastIndex <= unlistedAt || (kind === 'direct' && live && !older && !lines.length && !lastIndex && !starred && level === 'all');

/** A pane has left a conversation, which may be gone or archived. @param {Model} model @param {Key} key @returns {Model} */
export function withoutLeft(model, key) {
  const left = isOpen(model, key) ? null : model.chats[key];
  if (left && (left.gone || left.archived || isUnlisted(left)) && !hasText(model, left.key)) {
    const { [left.key]: gone, ...chats } = model.chats;
    return { ...model, chats };
  }
  return !left || left.unread > 0 ? model : withChat(model, left.key, { newAfter: null });
}

/** @param {Key} key */
export const goneWords = (key, { kind, name } = conversationOf(key)) =>
  kind === 'room' ? `${key} was deleted, or you can’t see it any more.` : `${name} no longer has an account.`;

/** Asks for the rooms that seem to be gone now. @param {Model} model @param {Model['chats']} known */
export const findMissing = (model, known = {}) =>
  Object.values(model.chats)
    .filter(({ kind, key, gone }) => kind === 'room' && gone && !known[key])
    .map(({ key }) => ({ do: 'find-room', chat: key }));

/** Gives each text a conversation to stand in. @param {Model} model @returns {Model} */
export function placed(model) {
  if (!model.started) return model;
  const outbox = model.outbox.map((line) =>
    line.cluster && line.cluster !== model.cluster && line.state !== 'rejected'
      ? { ...line, state: /** @type {const} */ ('rejected'), reason: 'You wrote this for a different chat, which was at this address before.' }
      : line);
  const keys = new Set([...Object.keys(model.drafts).map(chatOfDraft), ...outbox.filter(isText).map((line) => line.chat)]);
  const all = [...keys].filter((key) => !model.chats[key]).reduce(
    (next, key) => withChat(next, key, conversationOf(key).kind === 'room' ? { gone: goneWords(key) } : {}), { ...model, outbox });
  return forget(all, (chat) => all.chats[chat]?.gone);
}

/** What is under way for earlier messages, by their ids. @param {Outgoing[]} outbox */
export function changesIn(outbox) {
  /** @type {Map<string, Outgoing[]>} */ const changes = new Map();
  for (const line of outbox) {
    if (line.target && line.state !== 'rejected') changes.set(line.target, [...(changes.get(line.target) ?? []), line]);
  }
  return changes;
}

/** A message as it will be. @param {Line} line @param {Outgoing[]} [changes] @returns {Line} */
export const changed = (line, changes = []) =>
  changes.reduce((next, { kind, text, emoji = '', user }) => {
    if (kind === 'edit') return { ...next, text };
    if (kind === 'delete') return { ...next, text: '', deleted: true, reactions: undefined };
    return withReaction(next, emoji, user, kind === 'react');
  }, line);

/** Drops sent lines from before the stream's position: everybody sees them, or an earlier visit had sent them already. @param {Model} model @returns {Model} */
export const withoutPassed = (model) =>
  model.outbox.some((line) => Number(line.index) <= model.cursor)
    ? { ...model, outbox: model.outbox.filter((line) => !(Number(line.index) <= model.cursor)) }
    : model;

/** @param {Model} model @param {string} id @param {Partial<Outgoing>} [change] without one, the line is dropped @returns {Model} */
const withLine = (model, id, change) => ({
  ...model,
  outbox: change
    ? model.outbox.map((line) => (line.id === id ? { ...line, ...change } : line))
    : model.outbox.filter((line) => line.id !== id),
});

/** Stops sending a line. A request that has left can't be called back. @param {Model} model @param {string} id @returns {Model} */
const withdrawn = (model, id) => ({
  ...withLine(model, id),
  ...(model.outbox.some((line) => line.id === id && line.tried) && { notice: 'Sending has stopped, but the message may have arrived already.' }),
});

/** @param {Model} model @param {Pick<Outgoing, 'id' | 'chat' | 'at'> & Partial<Outgoing>} line @returns {Result} */
const queued = (model, line) => {
  const user = model.me?.name ?? '';
  const { conversationId = chatOf(model, line.chat).conversationId } = line;
  // The device's clock may have stepped back since the last line.
  const order = Math.max(orderOf(line), ...model.outbox.map((earlier) => orderOf(earlier) + 1));
  const whole = { text: '', ...line, order, conversationId, who: whoOf(model.me), user, cluster: model.cluster, state: /** @type {const} */ ('waiting') };
  return [{ ...model, outbox: [...model.outbox, whole] }, [{ do: 'deliver' }]];
};

/** @param {string} [title] */
const forwarding = (title) => `Forwarding to ${title} …`;

/** Tells the sender that a forward is stored, unless another notice has appeared since. @param {Model} model @param {Outgoing} line @returns {Model} */
export const withConfirmation = (model, { forwardedTo }) =>
  model.notice === forwarding(forwardedTo) ? { ...model, notice: `Forwarded to ${forwardedTo}.` } : model;

/** Where a pane goes when the reader sends something. */
const AT_END = { atEnd: true, jump: null, start: null, screen: null, held: false };

/** @type {Record<string, (model: Model, message: any) => Model | Result>} */
export const WRITING = {
  /** A slash command is removed from the input after it has led elsewhere. */
  draft: (model, { pane, chat, text, hasMarkup }) => [
    // Typing cancels a link that is still loading, which would take the rest of the sentence to another conversation.
    withoutLeft(withDraft(text && model.linked ? { ...model, linked: 0 } : model, chat, pane, withText(draftOf(model, chat, pane), text, hasMarkup)), chat),
    isMessage(text) && !obstacle(model, chat, threadOf(pane)) && draftOf(model, chat, pane).about?.act !== 'edit' ? [{ do: 'typing', chat, thread: threadOf(pane) }] : [],
  ],

  /** The reader adds files to the next message, or removes one. */
  attach: (model, { pane, chat, files }) => withDraft(model, chat, pane, withFiles(draftOf(model, chat, pane), files)),
  detach(model, { pane, chat, id }) {
    const draft = draftOf(model, chat, pane);
    return withDraft(model, chat, pane, { ...draft, files: draft.files?.filter((file) => file.id !== id) });
  },

  /** A file replaces its placeholder. If it was refused, it leaves its draft, or its message's upload reports why. */
  prepared(model, { id, result }) {
    const isRefused = typeof result === 'string';
    const has = (/** @type {Draft | Outgoing} */ { files }) => files?.some((file) => file.id === id);
    const replaced = (/** @type {any} */ text) => (has(text) ? { ...text, files: text.files.flatMap((file) => (file.id !== id ? file : isRefused ? [] : result)) } : text);
    return {
      ...model,
      preparing: null,
      drafts: Object.fromEntries(Object.entries(model.drafts).map(([key, draft]) => [key, replaced(draft)])),
      outbox: isRefused ? model.outbox : model.outbox.map(replaced),
      problem: isRefused && Object.values(model.drafts).some(has) ? `${model.problem} ${result}`.trim() : model.problem,
    };
  },

  'also-in-room': (model, { pane, chat, alsoInRoom }) => withDraft(model, chat, pane, { ...draftOf(model, chat, pane), alsoInRoom }),

  /** Answers or edits a message, or stops with null. */
  about(model, { pane, about }) {
    const { chat } = model.pane;
    if (about && hasUnsavedEdit(draftOf(model, chat, pane))) return { ...model, notice: FINISH_EDIT };
    const draft = alone(draftOf(model, chat, pane));
    // With a correction that waits for a node.
    const shown = about && changed(about.line, changesIn(model.outbox).get(about.line.id));
    const line = about && { id: shown.id, user: shown.user, text: shown.text };
    const next = about?.act === 'edit'
      ? { ...draft, text: line.text, about: { act: about.act, line }, aside: draft.text }
      : { ...draft, about: about && { act: about.act, line: { ...line, index: shown.index } } };
    return [withDraft(model, chat, pane, next), [{ do: 'focus', pane }]];
  },

  /** The page says who has pressed Enter, because another tab may have signed in someone else a moment ago. */
  send(model, { pane, chat, text, id, at, who }) {
    if (who !== whoOf(model.me) || obstacle(model, chat, threadOf(pane))) return model;
    const draft = draftOf(model, chat, pane);
    const { about, alsoInRoom, conversationId } = draft;
    const thread = threadOf(pane);
    if (about?.act === 'edit') {
      const next = withDraft(model, chat, pane, alone(draft));
      const target = linesIn(model, chat).find((line) => line.id === about.line.id);
      const same = target && text === changed(target, changesIn(model.outbox).get(target.id)).text;
      return same ? next : queued(next, { id, chat, at, text, kind: 'edit', target: about.line.id, ...(thread && { thread }) });
    }
    const files = attachedTo(model, chat, pane);
    const [next, commands] = queued(
      withDraft(model, chat, pane, { text: '' }),
      { id, chat, conversationId, text, at, replyTo: about?.line.id, ...(files.length && { files }), ...(thread && { thread }), ...(alsoInRoom && !obstacle(model, chat) && { alsoInRoom }) });
    const open = openThread(model);
    if (open && open.id === thread) {
      return [withThread(next, { ...AT_END, newAfter: null }), open.live ? commands : [...commands, { do: 'replies', latest: true }]];
    }
    if (thread || !isOpen(model, chat)) return [next, commands];
    const { live } = chatOf(model, chat);
    const [read, more] = live && model.pane.atEnd ? withOverlooked(next, caughtUp(next)) : [next, []];
    const here = withPane(chatOf(read, chat).unread ? read : withChat(read, chat, { newAfter: null }), AT_END);
    return [here, [...commands, ...more, ...(live ? [] : [{ do: 'load', chat, latest: true }])]];
  },

  /** Sends a text to a conversation whose draft stays as it is. */
  tell(model, { chat, text, id, at, forwardedTo }) {
    if (obstacle(model, chat)) return model;
    if (!forwardedTo) return queued(model, { id, chat, at, text });
    return queued({ ...withChat(model, chat, {}), notice: forwarding(forwardedTo) }, { id, chat, at, text, forwardedTo });
  },

  /** Adds the reader's reaction, or removes it. */
  react(model, { chat, line, emoji, id, at }) {
    const name = model.me?.name ?? '';
    /** @param {Outgoing[]} outbox */
    const shown = (outbox) => changed(line, changesIn(outbox).get(line.id)).reactions?.[emoji]?.includes(name) ?? false;
    const rest = model.outbox.filter((other) =>
      other.target !== line.id || other.emoji !== emoji || other.tried || other.foreign || other.state !== 'waiting');
    const wanted = !shown(model.outbox);
    const next = { ...model, outbox: rest };
    return shown(rest) === wanted ? next : queued(next, { id, chat, at, emoji, kind: wanted ? 'react' : 'unreact', target: line.id });
  },

  remove: (model, { chat, target, id, at }) => queued(model, { id, chat, at, kind: 'delete', target }),

  /** A message mentions somebody whom it won't notify. Its sender may have moved on already. */
  hint: (model, { chat, id, text, hint }) => !hint ? model : ({
    ...model,
    hints: new Map(model.hints).set(id, { text, hint }),
    ...(!isOpen(model, chat) && { notice: `Your message to ${chat}: ${hint}` }),
  }),

  /** The delivery of a line has made progress. */
  delivery(model, { id, change }) {
    const line = model.outbox.find((waiting) => waiting.id === id);
    if (!line) return model;
    if (change.state === 'sent') model = withConfirmation(model, line);
    if (change.state === 'rejected' && line.forwardedTo) model = { ...model, notice: `Not forwarded to ${line.forwardedTo}. ${change.reason}` };
    if (change.state === 'sent' && change.index === undefined) return withLine(model, id);
    if (change.state === 'rejected' && !isText(line)) {
      const where = isOpen(model, line.chat) ? '' : `Your change in ${titleOf(model, chatOf(model, line.chat))} isn’t sent. `;
      return { ...withLine(model, id), problem: where + change.reason };
    }
    const next = withoutPassed(withLine(model, id, change));
    // The stream has an unjoined room's messages only while it is open, so joining can't wait for the event.
    const joins = change.state === 'sent' && !line.kind && (!line.thread || line.alsoInRoom) && !chatOf(model, line.chat).gone;
    return joins && chatOf(model, line.chat).joined === false ? joined(next, line.chat) : next;
  },

  /** Sends a refused line again, or one that the reader has written under another name. */
  retry(model, { id }) {
    const line = model.outbox.find((waiting) => waiting.id === id);
    if (!line || !model.me || model.me.ended) return model;
    // No event tells that a direct conversation has another id now, so the one here may be the reason for the refusal.
    const next = model.chats[line.chat]?.kind === 'direct' ? withChat(model, line.chat, { conversationId: undefined }) : model;
    const { conversationId } = chatOf(next, line.chat);
    const change = { reason: '', cluster: model.cluster, conversationId, who: whoOf(model.me), user: model.me.name };
    return [withLine(next, id, { state: 'waiting', ...change }), [{ do: 'deliver' }]];
  },

  /** The sender accepts whom a message notifies. */
  confirm: (model, { pane, id }) =>
    [withLine(model, id, { state: 'waiting', reason: '', confirmed: true, foreign: false }), [{ do: 'deliver' }, { do: 'focus', pane }]],

  drop: (model, { id }) => [withdrawn(model, id), [{ do: 'deliver' }]],

  'cancel-upload'(model, message) {
    const { text } = model.outbox.find(({ id }) => id === message.id) ?? {};
    return WRITING[text ? 'rewrite' : 'drop'](withLine(model, message.id, { files: undefined }), message);
  },

  /** Sends a message without waiting for uploads. Earlier texts go too, so that texts keep their order. */
  'send-now'(model, { pane, id }) {
    const line = model.outbox.find((waiting) => waiting.id === id);
    const texts = line ? [...aheadOf(model.outbox, line).filter(({ files }) => !files), line] : [];
    return [texts.reduce((next, text) => withLine(next, text.id, { skipsUploads: true, foreign: false }), model), [{ do: 'deliver' }, { do: 'focus', pane }]];
  },

  /** Replaces the long part of a refused text by a file. The rest may mention others, so the question comes again. */
  'as-file'(model, { id, text, file }) {
    const { files = [] } = model.outbox.find((line) => line.id === id) ?? {};
    return [withLine(model, id, { text, files: [...files, file], state: 'waiting', reason: '', tooLong: false, confirmed: false }), [{ do: 'deliver' }]];
  },

  /** Takes a line back into the input where it was written, above the present draft. */
  rewrite(model, { pane: asking, id }) {
    const line = model.outbox.find((waiting) => waiting.id === id);
    if (!line) return model;
    const { chat, text, thread } = line;
    const pane = thread ? threadPane(thread) : asking;
    const present = draftOf(model, chat, pane);
    if (line.target && hasUnsavedEdit(present)) return { ...model, notice: FINISH_EDIT };
    const { text: before, files = [], alsoInRoom = line.alsoInRoom } = alone(present);
    /** @param {string} [wanted] */
    function find(wanted) {
      const found = linesIn(model, chat).find((other) => other.id === wanted);
      // The replies of a closed thread aren't loaded.
      if (!found && wanted && thread && thread !== openThread(model)?.id) return { id: wanted, index: undefined, user: '', text: '' };
      return found?.deleted ? undefined : found;
    }
    const [target, answered] = [find(line.target), find(line.replyTo ?? (present.about?.act === 'reply' ? present.about.line.id : undefined))];
    const about = answered && { act: /** @type {const} */ ('reply'), line: { id: answered.id, index: answered.index, user: answered.user, text: answered.text } };
    const draft = target
      ? { text, about: { act: /** @type {const} */ ('edit'), line: { id: target.id, user: target.user, text: target.text } }, aside: before, files }
      : withFiles({ text: [text, before].filter(Boolean).join('\n'), files: line.files, ...(about && { about }) }, files);
    const merged = hasUnsavedEdit(present) ? { ...present, aside: draft.text, files: draft.files } : draft;
    const next = withDraft(withdrawn(model, id), chat, pane, alsoInRoom ? { ...merged, alsoInRoom } : merged);
    const [shown, commands] = thread && chat === model.pane.chat ? withOpened(next, thread) : [next, []];
    return [shown, [...commands, { do: 'focus', pane }, { do: 'deliver' }]];
  },

  /** Gives up what was written in a conversation that is gone, and leaves it. */
  leave(model, { chat }) {
    const { [chat]: removed, ...chats } = model.chats;
    const outbox = model.outbox.filter((line) => line.chat !== chat);
    const drafts = Object.fromEntries(Object.entries(model.drafts).filter(([key]) => chatOfDraft(key) !== chat));
    const home = homeOf(model, chat);
    const next = withoutPast({ ...model, drafts, outbox, chats }, home);
    return [isOpen(model, chat) ? turned(next, home) : next, [{ do: 'open', chat: home }]];
  },

  /** Read positions go too, because they name conversations. */
  'discard-all': (model) => ({ ...model, drafts: {}, marks: {}, outbox: model.outbox.filter((line) => line.who !== whoOf(model.me)) }),

  /** Texts and settings of this person, from the store or from another tab. */
  kept(model, { kept }) {
    const next = placed(followRenames({ ...model, ...kept }));
    return [next, [{ do: 'deliver' }, ...findMissing(next, model.chats)]];
  },

  /** The browser has stored some lines, or couldn't. */
  stored(model, { ids, stored }) {
    /** @param {Outgoing} line */
    const isNews = (line) => ids.includes(line.id) && line.stored !== stored;
    return model.outbox.some(isNews)
      ? { ...model, outbox: model.outbox.map((line) => (isNews(line) ? { ...line, stored } : line)) }
      : model;
  },

  /** Someone has signed in or out, perhaps elsewhere (in another tab), a guest has chosen a name, or the session has ended. */
  become(model, { me, id, elsewhere = false }) {
    const [before, after] = [whoOf(model.me), whoOf(me)];
    const dialog = elsewhere || me?.ended ? model.dialog : null;
    if (before === after) return { ...(me?.token === model.me?.token ? model : withoutSecrets(model)), me, dialog, notice: '' };
    const next = { ...withoutSecrets(model), me, dialog, notice: '' };
    // A guest has registered the name, and goes on writing.
    if (before === `~${after}`) return next;
    const left = before.startsWith('~') ? leftBehind(model, before, id) : [];
    // The title and the URL must not tell the next person where an account was.
    const wasMember = Boolean(model.me?.token || model.me?.ended);
    const closes = wasMember || conversationOf(model.pane.chat).kind === 'direct';
    return {
      ...(closes ? turned(next, GENERAL) : next),
      ...(wasMember && { admin: null, problem: '' }),
      drafts: {},
      marks: {},
      muted: {},
      closed: {},
      outbox: [...model.outbox.filter((line) => line.who.startsWith('~')), ...left],
      notice: changeWords(model, before, after, elsewhere),
    };
  },
};

/** Offers the texts that a guest hasn't sent to whoever comes next: probably the same person. @param {Model} model @param {string} who @param {string} id @returns {Outgoing[]} */
const leftBehind = (model, who, id) =>
  Object.entries(model.drafts).filter(([, draft]) => draft.text.trim()).map(([key, { text }], index) => ({
    id: `${id}-${index}`, chat: chatOfDraft(key), who, user: who.slice(1), cluster: model.cluster, text, at: new Date(model.now).toISOString(), state: 'rejected', reason: '',
    ...(threadOfDraft(key) && { thread: threadOfDraft(key) }),
  }));

/** @param {Model} model @param {string} before @param {string} after @param {boolean} elsewhere */
function changeWords(model, before, after, elsewhere) {
  const unsent = before && !before.startsWith('~')
    && (Object.values(model.drafts).some(({ text }) => text.trim()) || model.outbox.some((line) => line.who === before));
  return [
    elsewhere && (after ? `You are now ${after}, because that name was chosen in another window.` : 'You have signed out in another window.'),
    unsent && `Unsent text is kept for ${before}.`,
  ].filter(Boolean).join(' ');
}
