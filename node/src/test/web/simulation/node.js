/**
 * A node in memory: the part of the API that the simulation needs, as the account ann sees it. comparison.js checks
 * its answers against those of a real node.
 */

export const READER = 'ann';

export const keyOf = ({ direct, name }) => (direct ? '@bob' : `#${name}`);

/** Every other room notifies during quiet hours. */
export const breaksThrough = ({ direct, id }) => !direct && id % 2 === 0;
export const MAX_UNREAD = 100;
const AT = '2026-11-20T12:00:00.000Z';

const ok = (data) => ({ status: 200, data });
const refused = (status, code) => ({ status, data: { code, detail: code } });
const isNews = (message) => !message.deleted && message.user !== READER;
const hasReplies = (root) => root.replies.some(({ deleted }) => !deleted);
const isInRoom = (message) => !message.root || message.alsoInRoom;
const isUnseenEdit = ({ index, message }, seen) => index !== message.index && index > seen;
const causeOf = ({ user, text, quoted }) =>
  user === READER ? undefined : text.includes(`@${READER}`) ? 'mention' : quoted?.user === READER ? 'reply' : undefined;

/** Declares the fields that are set later, because objects of one shape are much faster to read. */
class Message {
  reactions = {};
  replies = [];
  cause;
  deleted;
  editedAt;
  /** The texts that edits have replaced without an event, and when. */
  unreported = [];
  pinned;
  followed;
  following;
  marker;
  threadVersion;
  /** The cached result of `line`. */
  stated;
}

class Conversation {
  formerNames = [];
  messages = [];
  byId = new Map();
  items = [];
  marker = 0;
  since = 0;
  readable = true;
  joined = true;
  topic = '';
  name;
  direct;
  private;
  deleted;
  joinIndex;
  hasLevel;
}

export class SimulatedNode {
  index = 1;
  /** Rooms, deleted ones too, and the direct conversation with bob. */
  conversations = [];
  /** The reader's events. */
  events = [];
  /** The events of private rooms without the reader. A resumed stream has them once the reader was added. */
  hidden = [];
  /** The reader's reminders that have fired, by message. */
  reminders = new Map();
  byIndex = new Map();
  pausedUntil = '';
  isLimited = false;
  /** The index at which the reader's limit last changed. A stream that passes it gets a snapshot. */
  limitedAt = 0;

  /** @param {number} pageSize small pages make short conversations need several */
  constructor(pageSize, hasQuietHours = false) {
    this.hasQuietHours = hasQuietHours;
    this.pageSize = pageSize;
    this.direct = this.add({ id: 1, direct: true });
    this.add({ id: 0, name: 'general' });
  }

  add(fields) {
    const conversation = Object.assign(new Conversation(), fields, { level: fields.direct ? 'all' : 'mentions' });
    this.conversations.push(conversation);
    return conversation;
  }

  messageAt = (index) => this.byIndex.get(index);
  rooms = () => this.conversations.filter((one) => !one.direct && !one.deleted);
  readable = () => this.conversations.filter((one) => one.readable && !one.deleted);
  named = (name) => this.rooms().find((room) => room.name === name || room.formerNames.includes(name));

  /** Answers a request. A change gets the next index. */
  request({ user, method, path, body = {} }) {
    const [route, search] = path.split('?');
    const query = search ? Object.fromEntries(new URLSearchParams(search)) : {};
    const [, , resource, name, ...rest] = decodeURIComponent(route).split('/');
    if (method !== 'GET') this.index++;
    if (route === '/chat') return this.inConversation(user, 'PUT', this.named(body.room), ['messages', body.id], body);
    if (resource === 'messages') return this.find(Number(name));
    if (resource === 'read-markers') return this.readAll(body.index);
    if (rest[0] === 'pause') return this.prefer(this, { pausedUntil: body.until });
    if (rest[0] === 'limited') return this.limit(body.rooms);
    if (resource === 'people') return ok({ people: this.isLimited ? [{ name: READER, limited: true }] : [] });
    if (resource === 'unread') return ok(this.unread());
    if (resource === 'activity') return name ? this.readItem(Number(name), query) : ok(this.activity(query));
    if (resource === 'dms') return this.inConversation(user, method, this.direct, rest, body, query);
    if (resource !== 'rooms') return ok({});
    if (!name) return ok({ rooms: this.listed() });
    if (method === 'PUT' && !rest.length) return this.create(user, name, body);
    return this.inConversation(user, method, this.named(name), rest, body, query);
  }

  inConversation(user, method, where, [part, id, action, emoji], body, query) {
    if (!where || (user === READER && !where.readable)) return refused(404, 'unknown-room');
    if (!part && method === 'GET') return ok(this.about(where));
    if (!part) return method === 'DELETE' ? this.remove(where, user) : this.rename(where, user, body.name);
    if (part === 'members' && id === 'me') return this.join(where, method === 'PUT');
    if (part === 'notifications') return this.prefer(where, { ...body, hasLevel: true });
    if (part === 'topic')
      return this.emit('room_topic', Object.assign(where, body), { ...this.place(where, user), ...body });
    if (part === 'unread') return this.markUnread(this.messageAt(body.index));
    if (part === 'members') return this.admit(where, user, method === 'PUT');
    if (part === 'read-marker') return this.read(where, body);
    const isListed = ({ deleted }) => !deleted || !where.direct || query.threads;
    if (!id) return ok({ ...this.page(this.history(where, query).filter(isListed), query), conversationId: where.id });
    const message = where.byId.get(id);
    if (method === 'PUT' && !action) return message ? ok({ index: message.index }) : this.post(where, user, id, body);
    const root = message?.root ?? message;
    if (action === 'replies' || action === 'read-marker') {
      if (!root || (root.deleted && !hasReplies(root))) return refused(404, 'unknown-thread');
      if (action === 'read-marker') return this.readThread(root, body);
      return ok({ root: this.line(root), ...this.page(root.replies, query), marker: root.marker ?? 0 });
    }
    if (!message || message.deleted) return refused(404, 'unknown-message');
    if (action === 'follow') return this.setFollowing(root, method === 'PUT');
    if (action === 'pin') return this.pin(message, user, method === 'PUT');
    if (action === 'due') return this.remind(message);
    if (action === 'reactions') return this.react(message, user, emoji, method === 'PUT');
    return method === 'PATCH' ? this.edit(message, body.text) : this.erase(message);
  }

  /** Notes an event, if the reader gets it, and returns the answer to its request. */
  emit(type, where, data, message) {
    const { index } = this;
    const events = !where || where.readable ? this.events : this.hidden;
    events.push({ id: index, type, where, message, joined: where?.joined, data: { index, type, ...data } });
    return ok({ index });
  }

  /** Returns the fields that name a conversation and a writer. */
  place = (where, user) =>
    where.direct ? { from: user, to: user === READER ? 'bob' : READER } : { room: where.name, user, member: true };

  prefer(owner, settings) {
    const isSame = Object.entries(settings).every(([name, value]) => owner[name] === value);
    Object.assign(owner, settings);
    return isSame ? ok({ index: this.index }) : this.emit('preferences');
  }

  join(room, joined) {
    if (joined && !room.joined) room.since = room.joinIndex = this.index;
    return this.prefer(room, { joined });
  }

  /** Limits the reader to some public rooms. Without a list, it lifts the limit. */
  limit(names) {
    this.isLimited = Boolean(names);
    this.limitedAt = this.index;
    for (const room of this.rooms().filter((one) => !one.private))
      Object.assign(room, { joined: true, readable: names?.includes(room.name) ?? true });
    return this.emit('people');
  }

  pin(message, user, pinned) {
    message.pinned = pinned;
    return this.change('message_change', message, user, { changes: { pinned } });
  }

  setFollowing(root, following) {
    for (const reply of root.replies) reply.followed = false;
    return this.prefer(root, { following, marker: this.index });
  }

  markUnread({ index, where, root }) {
    const marker = index - 1;
    for (const item of where.items)
      if (item.message?.index >= index && (isInRoom(item.message) ? !root : item.message.root === root))
        item.read = false;
    if (root) {
      for (const reply of root.replies) reply.followed ||= reply.index >= index && isNews(reply);
      return this.prefer(root, { following: true, marker });
    }
    Object.assign(where, { marker, joinIndex: undefined, since: Math.min(marker, where.since) });
    return this.emit('read', where, { ...(where.direct ? { user: 'bob' } : { room: where.name }), marker, back: true });
  }

  readAll(index) {
    for (const where of this.readable()) this.read(where, { index });
    for (const root of this.threads()) root.marker = Math.max(root.marker, index);
    for (const item of [...this.readable().flatMap(({ items }) => items), ...this.reminded()])
      item.read ||= item.index <= index;
    return this.emit('preferences');
  }

  create(user, name, { private: closed }) {
    if (this.rooms().some((room) => room.name === name)) return refused(409, 'exists');
    this.release(name);
    const room = this.add({ id: this.index, name, private: closed, readable: !closed && !this.isLimited });
    return this.emit('room_add', room, { ...this.place(room, user), id: `c${room.id}`, conversationId: room.id });
  }

  release(name) {
    for (const room of this.rooms()) room.formerNames = room.formerNames.filter((one) => one !== name);
  }

  remove(room, user) {
    room.deleted = true;
    return this.emit('room_delete', room, this.place(room, user));
  }

  rename(room, user, name) {
    const renamedFrom = room.name;
    this.release(name);
    Object.assign(room, { name, formerNames: [...room.formerNames, renamedFrom] });
    return this.emit('room_change', room, { ...this.place(room, user), renamedFrom, conversationId: room.id });
  }

  admit(room, user, admitted) {
    const data = { ...this.place(room, user), id: `room ${this.index}` };
    if (!admitted) this.emit('room_delete', room, data);
    room.readable = admitted;
    if (!admitted) return ok({ index: this.index });
    room.items = [...room.items.filter(({ cause }) => cause !== 'added'), { index: this.index, cause: 'added' }];
    return this.emit('room_add', room, { ...data, conversationId: room.id });
  }

  post(where, user, id, { text, replyTo, thread, files, alsoInRoom, conversationId = where.id }) {
    if (conversationId !== where.id) return refused(409, 'conversation-changed');
    const [quoted, root] = [replyTo, thread].map((wanted) => where.byId.get(wanted));
    if (replyTo && (!quoted || quoted.deleted)) return refused(404, 'unknown-message');
    if (thread && (!root || (root.deleted && !hasReplies(root)))) return refused(404, 'unknown-thread');
    const { index } = this;
    const message = Object.assign(new Message(), { index, id, where, user, text, quoted, root, alsoInRoom });
    Object.assign(message, { firstText: text, files: files?.map((file) => ({ id: file })) });
    where.byId.set(id, message);
    this.byIndex.set(index, message);
    where.messages.push(message);
    this.notify(message);
    if (root) {
      if (!root.replies.length && (where.direct || root.user === READER || root.cause)) this.follow(root, index - 1);
      if (user === READER || message.cause) this.follow(root, user === READER ? index : index - 1);
      root.replies.push(message);
      root.threadVersion = index;
      message.followed = root.following && user !== READER;
    }
    return this.emit(where.direct ? 'dm' : 'chat', where, this.line(message), message);
  }

  follow(root, marker) {
    if (!root.following && root.where.readable) Object.assign(root, { following: true, marker });
  }

  /** Adds or removes the item of Activity for a new text. */
  notify(message) {
    const { where, cause: before } = message;
    const cause = (message.cause = where.readable && !message.deleted ? causeOf(message) : undefined);
    if (!cause || (cause === 'mention' && before !== cause))
      where.items = where.items.filter((item) => item.message !== message);
    if (cause && !where.items.some((item) => item.message === message))
      where.items.push({ index: this.index, message, texts: [] });
    where.items.find((item) => item.message === message)?.texts.push(message.text);
  }

  change(type, message, user, data) {
    message.stated = undefined;
    const name = message.where.direct ? `dm_${type.replace('message_', '')}` : type;
    return this.emit(name, message.where, { ...this.place(message.where, user), message: message.id, ...data });
  }

  edit(message, text) {
    const { cause } = message;
    const unreported = message.where.joined ? [] : [...message.unreported, { text: message.text, at: Date.now() }];
    Object.assign(message, { text, editedAt: AT, unreported });
    this.notify(message);
    if (message.root && message.cause) this.follow(message.root, this.index - 1);
    const answer = this.change('message_edit', message, message.user, {
      text,
      at: AT,
      cause: this.newLine(message).cause,
    });
    // The stream leaves out this edit, although it changes the counts.
    return cause && !message.cause && !message.where.joined ? this.emit('preferences') : answer;
  }

  erase(message) {
    Object.assign(message, { deleted: true, text: '', reactions: {}, followed: false });
    this.notify(message);
    const { root } = message;
    if (root) root.threadVersion = this.index;
    const threading = root
      ? { thread: root.id, root: this.rootOf(root) }
      : message.where.direct && this.summary(message);
    return this.change('message_delete', message, message.user, threading);
  }

  react(message, user, emoji, added) {
    const names = [...(message.reactions[emoji] ?? []).filter((name) => name !== user), ...(added ? [user] : [])];
    if (names.length === (message.reactions[emoji]?.length ?? 0)) return ok({ index: this.index });
    message.reactions = { ...message.reactions, [emoji]: names };
    if (!names.length) delete message.reactions[emoji];
    return this.change(added ? 'reaction_add' : 'reaction_delete', message, user, { emoji });
  }

  /** Stands for a time that was set earlier and comes now. A real node has no such route. */
  remind(message) {
    this.reminders.set(message, { index: this.index, message });
    this.emit('reminder', undefined, { messageIndex: message.index });
    return this.emit('preferences');
  }

  reminded = () =>
    [...this.reminders.values()].filter(({ message }) => !message.deleted && this.readable().includes(message.where));

  find(index) {
    const message = this.messageAt(index);
    const isReadable = message && !message.deleted && this.readable().includes(message.where);
    return isReadable ? ok(this.line(message)) : refused(404, 'unknown-message');
  }

  read(where, { index: marker, conversationId = where.id, seen = Infinity }) {
    if (conversationId !== where.id) return refused(409, 'conversation-changed');
    if (marker <= where.marker) return ok({ index: this.index });
    for (const item of where.items) {
      const { index, message } = item;
      if (message && (!isInRoom(message) || isUnseenEdit(item, seen))) continue;
      item.read ||= !message || index <= marker || (message.index > where.marker && message.index <= marker);
    }
    where.marker = marker;
    return this.emit('read', where, { ...(where.direct ? { user: 'bob' } : { room: where.name }), marker });
  }

  readThread(root, { index: marker, seen = Infinity }) {
    const items = root.where.items.filter(({ message, read }) => !read && message?.root === root);
    const passed = items.filter((item) => item.message.index <= marker && !isUnseenEdit(item, seen));
    const moves = marker > (root.marker ?? 0);
    for (const item of passed) item.read = true;
    if (moves) root.marker = marker;
    return moves || passed.length ? this.emit('preferences') : ok({ index: this.index });
  }

  readItem(index, { threads }) {
    const item = this.readable()
      .flatMap(({ items }) => items)
      .concat(this.reminded())
      .find((one) => one.index === index && !one.read);
    const root = this.threads().find((one) => this.lastNews(one)?.index === index && !this.lastNews(one).cause);
    const moves = !item && threads !== 'false' && root && index > root.marker;
    if (item) item.read = true;
    if (moves) root.marker = index;
    return item || moves ? this.emit('preferences') : ok({ index: this.index });
  }

  summary({ replies, threadVersion }) {
    const present = replies.filter((reply) => !reply.deleted);
    return replies.length ? { replies: present.length, lastReply: present.at(-1)?.index, threadVersion } : {};
  }

  rootOf = (root) => ({ index: root.index, user: root.user, text: root.text || undefined, ...this.summary(root) });

  /** Returns a message as the API states it now. */
  line(message) {
    const { root, quoted, replies, following, where, stated } = message;
    if (root || quoted || replies.length || following) return this.newLine(message);
    // Any other message depends only on its room's name and on its own changes.
    if (!stated || stated.room !== where.name) message.stated = this.newLine(message);
    return message.stated;
  }

  newLine(message) {
    const { index, id, where, user, text, deleted, editedAt, quoted, root, alsoInRoom, reactions } = message;
    const line = { index, id, type: where.direct ? 'dm' : 'chat', at: AT, text, deleted };
    const { pinned, files, cause = message.followed ? 'thread' : undefined } = message;
    // Spreading is several times slower.
    return Object.assign(
      line,
      this.place(where, user),
      !deleted && { editedAt, cause, pinned, files },
      Object.keys(reactions).length && { reactions },
      quoted && { replyTo: quoted.id, quote: { user: quoted.user, text: quoted.text || undefined } },
      root && { thread: root.id, alsoInRoom, root: this.rootOf(root) },
      this.summary(message),
      message.following && { following: true, newReplies: this.unreadIn(message).length > 0 },
    );
  }

  history = ({ messages }, { threads }) => (threads === 'collapsed' ? messages.filter(isInRoom) : messages);

  page(all, { before = Infinity, after }) {
    const found = all.filter(({ index }) => index < before && index > (after ?? 0));
    const messages = after === undefined ? found.slice(-this.pageSize) : found.slice(0, this.pageSize);
    return { messages: messages.map((message) => this.line(message)), more: found.length > messages.length };
  }

  about = ({ id, name, topic, formerNames, private: closed }) => ({
    ...{ name, conversationId: id, topic, private: closed },
    ...(formerNames.length && { formerNames }),
  });

  listed = () => this.readable().flatMap((where) => (where.direct ? [] : this.about(where)));
  threads = () => this.readable().flatMap(({ messages }) => messages.filter((root) => root.following));
  lastNews = (root) => root.replies.findLast((reply) => reply.followed);
  unreadIn = (root) => root.replies.filter((reply) => reply.followed && reply.index > root.marker);

  activity({ unread }) {
    const stored = this.readable().flatMap((where) =>
      where.items.map(({ index, read = false, message, cause = message.cause }) => ({
        index,
        cause,
        read,
        message: message ? this.line(message) : { index, room: where.name, user: 'bob' },
      })),
    );
    const threads = this.threads().flatMap((root) => {
      const last = this.lastNews(root);
      if (!last || last.cause) return [];
      return { index: last.index, cause: 'thread', read: last.index <= root.marker, message: this.line(last) };
    });
    const reminders = this.reminded().map(({ index, read = false, message }) => ({
      ...{ index, cause: 'reminder', read },
      message: this.line(message),
    }));
    const items = [...stored, ...threads, ...reminders].filter(({ read }) => !unread || !read);
    return { items: items.sort((a, b) => b.index - a.index), more: false };
  }

  /** Returns the unread messages of a conversation. */
  news = ({ messages, marker, since }) =>
    messages.filter((one) => one.index > Math.max(marker, since) && isInRoom(one) && isNews(one));

  indexes(messages, items) {
    const mentionItems = items
      .map(({ index, message }) => ({ index, messageIndex: message?.index }))
      .sort((a, b) => (a.messageIndex ?? a.index) - (b.messageIndex ?? b.index));
    return {
      unreadIndexes: messages.length ? messages.map(({ index }) => index) : undefined,
      mentionItems: items.length ? mentionItems.slice(0, MAX_UNREAD) : undefined,
    };
  }

  counts(where) {
    const unread = this.news(where);
    const items = where.items.filter(({ read, message }) => !read && (!message || isInRoom(message)));
    const firstMention = items.length ? Math.min(...items.map((item) => (item.message ?? item).index)) : undefined;
    const shared = { level: where.level, conversationId: where.id, mentions: items.length, firstMention };
    Object.assign(shared, this.indexes(unread.slice(where.direct ? -MAX_UNREAD : -1), items));
    const lastIndex = where.messages.at(-1)?.index ?? 0;
    if (where.direct)
      return Object.assign(shared, {
        user: 'bob',
        lastIndex,
        lastMessage: where.messages.findLast(({ deleted }) => !deleted)?.index ?? 0,
        unread: Math.min(unread.length, MAX_UNREAD),
        marker: where.marker,
      });
    const marker = Math.max(where.marker, unread.length ? unread[0].index - 1 : lastIndex);
    const room = { room: where.name, joined: where.joined, joinIndex: where.joinIndex };
    return Object.assign(shared, room, { unread: Math.min(1, unread.length), marker });
  }

  /** Returns a list with the thread's entry, if something is unread there. */
  threadCounts(root) {
    const { where, index, id } = root;
    const mentions = where.items.filter((one) => !one.read && one.message?.root === root && !one.message.alsoInRoom);
    const replies = this.unreadIn(root).slice(-MAX_UNREAD);
    const unread = Math.max(replies.length, mentions.length);
    const place = where.direct ? { user: 'bob' } : { room: where.name };
    return unread
      ? [{ root: index, id, ...place, unread, mentions: mentions.length, ...this.indexes(replies, mentions) }]
      : [];
  }

  unread() {
    const roots = this.readable().flatMap(({ messages }) => messages.filter(({ replies }) => replies.length));
    const threads = roots.flatMap((root) => this.threadCounts(root));
    return {
      cursor: this.index,
      rooms: this.readable().flatMap((where) => (where.direct ? [] : this.counts(where))),
      dms: this.direct.messages.length ? [this.counts(this.direct)] : [],
      threads,
      pausedUntil: this.pausedUntil,
      quietHours: {
        timeZone: 'UTC',
        hours: this.hasQuietHours ? 'daily all day' : '',
        periods: [{ from: 0, to: 7 * 24 * 60 }],
        rooms: this.readable().flatMap((one) => (breaksThrough(one) ? { room: one.name, conversationId: one.id } : [])),
      },
      activity: this.activity({ unread: true }).items.length,
    };
  }

  snapshot(also = []) {
    const rooms = this.readable().filter((one) => !one.direct && (one.joined || also.includes(one.id)));
    const lines = rooms.flatMap(({ messages }) => messages.slice(-this.pageSize));
    const data = { cursor: this.index, clusterId: 'c1', rooms: this.listed(), unread: this.unread() };
    return { id: this.index, type: 'snapshot', data: { ...data, lines: lines.map((message) => this.line(message)) } };
  }

  /** Returns what a resumed stream gets: today's texts, only of readable rooms, and only the latest markers. */
  missed(after) {
    const revealed = this.hidden.filter(({ where }) => where.readable && !where.deleted);
    const events = [...this.events, ...revealed].filter(({ id }) => id > after).sort((a, b) => a.id - b.id);
    return events.flatMap((event) => {
      const { type, where, message, data } = event;
      if (type === 'read' || type === 'preferences') {
        if (event !== events.findLast((other) => other.type === type && other.where === where)) return [];
      }
      if (type === 'reminder' && !this.reminded().some(({ index, read }) => index === event.id && !read)) return [];
      if (where && (where.deleted || !where.readable) && !type.startsWith('room_')) return [];
      const about = message ?? where?.byId.get(data.message);
      // The changes of a direct message go with its text.
      if (about?.deleted && where.direct && data.message && type !== 'dm_delete') return [];
      if (about?.root && data.root) data.root = this.rootOf(about.root);
      if (type === 'room_add' && where.deleted && !where.private)
        return { ...event, data: { ...data, conversationId: undefined } };
      return message ? { ...event, data: { ...this.line(message), room: data.room } } : event;
    });
  }
}
