// @ts-check
/**
 * Slash commands, as in the terminal client. One that doesn't exist is refused, because "/ban bob" isn't meant for everyone.
 */

import { isName, knownAccounts } from '../accounts/directory.js';
import { chatOf, isModerator } from '../state/model.js';
import { parseRestriction } from '../moderation/restrictions.js';
import { GENERAL, MAX_PARTICIPANTS, directWith, roomKey } from '../state/conversation.js';
import { api } from '../api/calls.js';
import { obstacle } from './writing.js';
import { ROOM_COMMANDS, showing } from '../rooms/room-commands.js';
import { remind } from '../reminders/remind.js';
import { LEADING_TIME, endFrom, questionAbout } from '../reminders/times.js';
import { presentKey } from '../rooms/renaming.js';
import { isLimited } from '../accounts/limited.js';
import { groupPaging, takeCommand } from '../paging/commands.js';
import { emailCommand, emailStatus } from '../notifications/email.js';
import { demoCommands } from '../page/demo.js';

/**
 * @typedef {import('../state/model.js').Model} Model
 * @typedef {object} Command
 * @prop {string[]} names     the first one is shown
 * @prop {string} [what]      what has to follow; in brackets if it may be missing
 * @prop {string} does
 * @prop {(what: string, model: Model, actions: any, chat: import('../state/model.js').Chat) => string | void} run   gets the pane's conversation, and returns why it can't be done
 */

/** Asks whether a ban, kick or mute is meant as it was read. @param {string} kind @returns {Command['run']} */
const restrict = (kind) => (typed, model, actions, chat) => {
  if (!isModerator(model)) return 'Only moderators can do this.';
  const restriction = parseRestriction(kind, typed, chat);
  return typeof restriction === 'string' ? restriction : actions.dialog({ kind: 'restrict', restriction });
};

/** @param {string} kind @returns {Command['run']} */
const lift = (kind) => (typed, model, actions, chat) => {
  if (!isModerator(model)) return 'Only moderators can do this.';
  if (!/^\S+(\s+here)?$/i.test(typed)) return `Write /un${kind} NAME, or /un${kind} NAME here.`;
  const restriction = parseRestriction(kind, typed, chat);
  return typeof restriction === 'string' ? restriction : void actions.lift(restriction);
};

/** Without a name, the command is about notifications. @param {boolean} muted @param {Command['run']} withName @returns {Command['run']} */
const muting = (muted, withName) => (typed, model, actions, chat) =>
  typed ? withName(typed, model, actions, chat) : actions.dispatch({ type: 'mute', chat: chat.key, muted });

/** Returns why the reader can't rename or archive a conversation. @param {string} verb @param {Model} model @param {import('../state/model.js').Chat} chat */
function whyNot(verb, model, chat) {
  if (chat.kind !== 'room') return `You can only ${verb} rooms.`;
  if (chat.key === GENERAL) return `Nobody can ${verb} ${GENERAL}.`;
  return model.me?.token && (chat.owner === model.me.name || isModerator(model)) ? '' : `Only the room’s owner and moderators can ${verb} it.`;
}

/** @type {Command['run']} */
function invite(typed, model, actions, chat) {
  const names = typed.split(/[\s,]+/).filter(Boolean).map((name) => name.replace(/^@/, ''));
  if (chat.private || (chat.kind === 'room' && (chat.key !== GENERAL || names.some((name) => isLimited(model, name))))) {
    if (!model.me?.token) return 'Adding people needs an account.';
    const wrong = names.find((name) => !isName(name));
    if (wrong !== undefined) return `${wrong} isn’t the name of an account.`;
    return names.length ? void actions.addPeople(chat.name, names) : actions.dialog({ kind: 'add-people', room: chat.name });
  }
  if (!names.length) return isModerator(model) ? actions.set({ admin: 'admin/invitations' }) : 'Only moderators can invite people to the chat.';
  return chat.kind === 'room' ? `All full members are in ${GENERAL}.` : 'The people in a direct conversation never change. Start another one with /dm.';
}

/** @type {Command['run']} */
function topic(typed, model, actions, chat) {
  const [first] = typed.split(/\s/);
  if (chat.kind !== 'room') return 'Only rooms have a topic.';
  if (first.startsWith('#') && (first === typed || model.chats[presentKey(model, roomKey(first.slice(1)))])) return `/topic is for the open room. Go to ${first} and omit its name.`;
  return typed && chat.archived ? obstacle(model, chat.key) : actions.dialog({ kind: 'room', room: chat.name, ...(typed && { wanted: typed === '-' ? '' : typed }) });
}

/** The dialog shows how it was read. @type {Command['run']} */
function status(typed, model, actions) {
  if (!model.me?.token) return 'A status needs an account.';
  if (typed === '-') return void actions.change(api.clearStatus('me'), api.people());
  const [end = ''] = typed.match(LEADING_TIME) ?? [];
  const [until, text] = [endFrom(end, model.now), typed.slice(end.length).trim()];
  if (end && !until) return questionAbout(end) || `${end} isn’t a time in the future.`;
  return actions.dialog({ kind: 'status', ...(text && { text }), ...(end && { until }) });
}

/** @type {Command['run']} */
function group(typed, model, actions) {
  const name = typed.replace(/^@/, '');
  if (!model.me?.token) return 'Groups need an account.';
  if (!name) return actions.dialog({ kind: 'groups' });
  if (!isModerator(model)) return 'Only moderators can change groups. /group lists them.';
  if (/^paging\s/i.test(typed)) return groupPaging(typed.replace(/^\S+\s+/, ''), actions);
  return isName(name) ? actions.dialog({ kind: 'edit-group', name }) : 'Write /group NAME, and then choose its members.';
}

/** @param {boolean} on @returns {Command['run']} */
const following = (on) => (_, model, actions) => {
  if (!actions.thread) return 'Open a thread, and write this there.';
  return model.personal ? actions.dispatch({ type: 'follow', following: on }) : 'Following a thread needs an account.';
};

/** @type {Command[]} */
export const COMMANDS = [
  ...ROOM_COMMANDS,
  { names: ['create'], what: 'ROOM', does: 'create a room', run: (name, model, actions) =>
    actions.dialog({ kind: 'new-room', name: name.replace(/^#/, '') }) },
  { names: ['topic'], what: '[TEXT]', does: 'show or change the topic of this room', run: topic },
  { names: ['rename'], what: 'NEW', does: 'give this room another name', run(typed, model, actions, chat) {
    const name = typed.replace(/^#/, '');
    return whyNot('rename', model, chat) || (isName(name) ? void actions.renameRoom(chat.name, name) : 'A room’s name has up to 32 letters, digits and _ . - without spaces.');
  } },
  { names: ['archive'], does: 'make this room read-only, and take it off everyone’s list', run(_, model, actions, chat) {
    return whyNot('archive', model, chat) || (chat.archived ? `${chat.key} is archived already.` : actions.dialog({ kind: 'archive-room', room: chat.name }));
  } },
  { names: ['unarchive'], what: '[ROOM]', does: 'bring back this archived room, or another one', run(typed, model, actions, chat) {
    const name = typed.replace(/^#/, '') || (chat.archived ? chat.name : '');
    return isName(name) ? void actions.unarchiveRoom(name) : 'Write /unarchive ROOM. /archived lists the archived rooms.';
  } },
  { names: ['archived'], does: 'list the archived rooms', run: (_, model, actions) => actions.dialog({ kind: 'archived-rooms' }) },
  { names: ['dm', 'msg', 'query'], what: '[NAME,NAME… [TEXT]]', does: 'write to one person, to several, or to yourself', run(what, model, actions) {
    if (!model.me?.token) return 'Direct messages need an account.';
    if (!what) return actions.dialog({ kind: 'new-direct' });
    if (/^[,;:]/.test(what)) return 'Write a space before the name: /dm bob hello';
    const [, list = '', text = ''] = what.match(/^(\S+)\s*([^]*)$/) ?? [];
    const names = list.split(',').map((name) => name.replace(/^@/, ''));
    const wrong = names.find((name) => !isName(name));
    if (wrong !== undefined) return `${wrong || list} isn’t the name of an account. Join several names by commas without spaces: /dm bob,carl`;
    const known = knownAccounts(model);
    const spelled = names.map((name) => known.find((one) => one.toLowerCase() === name.toLowerCase()) ?? name);
    const chat = chatOf(model, presentKey(model, directWith(spelled, model.me.name)));
    if (chat.kind === 'direct' && chat.people.length >= MAX_PARTICIPANTS) return `A conversation has at most ${MAX_PARTICIPANTS} people, you included. For more, create a private room.`;
    if (chat.gone) return chat.gone;
    if (!text) return void actions.open(chat.key);
    actions.open(chat.key, { unread: true });
    actions.tell(chat.key, text);
  } },
  { names: ['me'], what: 'TEXT', does: 'say what you are doing', run: (text, model, actions, chat) =>
    obstacle(model, chat.key, actions.thread) || actions.say(`* ${model.me?.name} ${text}`) },
  { names: ['search'], what: 'WORDS', does: 'search all messages', run(text, model, actions) {
    actions.set({ panel: 'search' });
    actions.dispatch({ type: 'search', text });
  } },
  { names: ['saved'], does: 'list the messages that you have saved', run: showing('saved') },
  { names: ['threads'], does: 'list the threads that you follow', run: showing('threads') },
  { names: ['remind'], what: '[20m|tomorrow 9:00|off]', does: 'remind you of the highlighted message, or the last one', run: remind },
  { names: ['follow'], does: 'in a thread: get notified of its replies', run: following(true) },
  { names: ['unfollow'], does: 'in a thread: leave it', run: following(false) },
  { names: ['status', 'away'], what: '[3d] [TEXT]', does: 'set or clear your status, such as “on holiday”, and when it expires', run: status },
  { names: ['group', 'groups'], what: '[NAME]', does: 'list groups such as @oncall; for moderators, with a name: create or change one. /group paging NAME [every 5m] [then GROUP] makes its mentions repeat until somebody takes them, and /group paging NAME off ends that', run: group },
  { names: ['take'], what: '[all]', does: 'take the page of this thread, or those that are calling you', run: takeCommand },
  { names: ['pages'], does: 'list the pages that nobody has taken', run: showing('pages') },
  { names: ['who', 'users', 'names'], does: 'show who is here', run: showing('people') },
  { names: ['members'], does: 'list the members of this room', run: (_, model, actions, chat) =>
    chat.kind !== 'room' ? 'Only rooms have members.' : model.me?.token ? actions.dialog({ kind: 'members', room: chat.name }) : 'This needs an account.' },
  { names: ['mute'], what: '[NAME …]', does: 'only mentions of you and replies stand out here; with a name, as for /ban: that person can’t write', run: muting(true, restrict('mute')) },
  { names: ['unmute'], what: '[NAME [here]]', does: 'undo /mute; with a name: that person can write again', run: muting(false, lift('mute')) },
  { names: ['ban'], what: 'NAME [2h] [here] [REASON]', does: 'for moderators: ban someone, by default permanently and everywhere', run: restrict('ban') },
  { names: ['unban'], what: 'NAME [here]', does: 'for moderators: end a ban', run: lift('ban') },
  { names: ['kick'], what: 'NAME …', does: 'for moderators: as /ban, by default for a minute', run: restrict('kick') },
  { names: ['invite'], what: '[NAME …]', does: 'add people to this room; in #general, for moderators: invite people to the chat', run: invite },
  { names: ['name', 'nick'], what: '[NAME]', does: 'change the name that others see', run: (name, model, actions) =>
    name && model.me?.token ? void actions.change(api.setDisplayName(name), api.people()) : name ? 'Write only /name, and enter the name there.' : actions.dialog({ kind: 'account' }) },
  { names: ['email'], what: '[ADDRESS|off]', does: 'get an e-mail when no device can notify you', run: emailCommand },
  { names: ['login', 'register', 'logout'], does: 'your account', run: (_, model, actions) => actions.dialog({ kind: 'account' }) },
  { names: ['help', '?'], does: 'show keys and commands', run: (_, model, actions) => actions.dialog({ kind: 'help' }) },
];

const NOT_FOR_LIMITED = ['rooms', 'create', 'rename', 'archive', 'unarchive', 'invite', 'uninvite', 'ban', 'unban', 'kick'];

/** @param {Model} model @param {Command} command */
const isAllowed = (model, { names }) => !(NOT_FOR_LIMITED.includes(names[0]) && isLimited(model));

/** Returns the commands for the help and for completion. @param {Model} model */
export const commandsFor = (model) => [...demoCommands(model), ...COMMANDS].filter((one) => isAllowed(model, one) && (one.run !== emailCommand || emailStatus(model)));

/** @param {Command} command */
export const usageOf = ({ names, what = '' }) => `/${names[0]} ${what}`.trim();

/** Runs a command. @param {{name: string, what: string}} typed @param {Model} model @param {any} actions @returns {string} why it can't be done */
export function run({ name, what }, model, actions, pane = model.pane) {
  const command = [...demoCommands(model), ...COMMANDS].find(({ names }) => names.includes(name));
  if (!command) return `There is no command /${name} here; /help lists them. To send this as text, begin with two slashes.`;
  if (!isAllowed(model, command)) return `Limited accounts can’t use /${name}.`;
  if (actions.thread && command.names[0] === 'leave' && !what) return 'Write /unfollow to leave this thread, or press Esc to close it.';
  if (what && !command.what) return `Write /${name} without “${what}”.`;
  if (command.what && !command.what.startsWith('[') && !what) return `Something is missing: ${usageOf(command)}`;
  return command.run(what, model, actions, chatOf(model, pane.chat)) || '';
}
