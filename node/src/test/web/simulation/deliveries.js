/** Compares what the outbox sends with what the reader meant: everything, once, in order, and nothing else. */

import assert from 'node:assert/strict';

const essence = ({ kind, target, emoji, text, replyTo, thread, alsoInRoom, files = [] }) => ({
  ...{ kind, target, emoji, text, replyTo, thread, files },
  alsoInRoom: Boolean(alsoInRoom),
});

/** Returns what a request does, if it comes from the outbox. */
export function effectOf({ method, path, body, key }) {
  if (path === '/chat') return { ...body, kind: 'post' };
  const [, target, emoji] = decodeURIComponent(path).match(/\/messages\/(\w+)(?:\/reactions\/(.+))?$/) ?? [];
  if (!target || method === 'GET') return undefined;
  if (emoji) return { id: key, kind: method === 'PUT' ? 'react' : 'unreact', target, emoji };
  if (method === 'PUT') return { ...body, id: target, kind: 'post' };
  return { ...body, id: key, kind: method === 'PATCH' ? 'edit' : 'delete', target };
}

export class Deliveries {
  /** What the reader has done, by id. */
  meant = new Map();
  /** The id of the latest change of each message, and of the latest message in each conversation and thread. */
  latest = new Map();
  /** The same without the texts that were allowed to pass an upload. */
  latestInTurn = new Map();
  uploaded = new Set();

  constructor(referee) {
    this.referee = referee;
  }

  expect = (id, action) => this.meant.set(id, { ...action });
  excuse = (id) => Object.assign(this.meant.get(id), { isOptional: true });
  withdraw = (id) => Object.assign(this.meant.get(id), { isOptional: true, isWithdrawn: true });
  /** The page has said that the message may have arrived, so a request that has left may still take effect. */
  abandon = (id) => Object.assign(this.meant.get(id), { isOptional: true, isAbandoned: true, isLate: true });
  hurry = (id) => Object.assign(this.meant.get(id), { isHurried: true });
  retry = (id) => Object.assign(this.meant.get(id), { isRefused: false });

  refuse(id) {
    Object.assign(this.meant.get(id), { isRefused: true, isLate: true });
    this.referee.count('rejection');
  }

  /** Notes the outcome of an upload. */
  upload(file, ok) {
    if (ok) this.uploaded.add(file);
    else for (const [id, { files }] of this.meant) if (files?.includes(file)) this.refuse(id);
  }

  checkStart(request) {
    const { id } = effectOf(request) ?? {};
    const { isWithdrawn, isAbandoned } = this.meant.get(id) ?? {};
    assert.ok(!isWithdrawn && !isAbandoned, `wrong request: ${id} was discarded`);
  }

  checkRequest(sent, { status, data }) {
    const meant = this.meant.get(sent.id);
    assert.ok(meant && !meant.isWithdrawn, `wrong request: nobody asked for ${sent.id}`);
    const { replyTo } = meant.hasLostQuote ? sent : meant;
    assert.deepEqual(essence(sent), essence({ ...meant, replyTo }), `wrong request: ${sent.id}`);
    for (const file of sent.files ?? []) assert.ok(this.uploaded.has(file), `wrong request: ${file} isn't uploaded`);
    meant.hasLostQuote ||= data.code === 'unknown-message';
    if (status >= 400) return this.refuse(sent.id);
    if (meant.index) return this.referee.count('repeated request');
    meant.index = data.index;
    this.referee.count(sent.kind);
    for (const part of ['replyTo', 'files', 'alsoInRoom']) this.referee.count(`post with ${part}`, sent[part]);
    if (meant.isLate) return;
    const lane =
      sent.target ?? this.referee.node.messageAt(data.index).root ?? this.referee.node.messageAt(data.index).where;
    assert.ok(!((sent.files ? this.latestInTurn : this.latest).get(lane) > sent.id), `wrong order: ${sent.id}`);
    if (this.latest.get(lane) > sent.id) this.referee.count('upload passed');
    else this.latest.set(lane, sent.id);
    if (!meant.isHurried) this.latestInTurn.set(lane, sent.id);
  }

  /** The reader sees each message at any time, and only once. */
  checkStep(before, { outbox, cursor }, message) {
    for (const { id } of outbox)
      assert.ok(message.type !== 'events' || !message.events.some(({ data }) => data.id === id), `shown twice: ${id} `);
    if (message.type !== 'delivery' && message.type !== 'events') return;
    for (const { id } of before.outbox.filter((old) => !outbox.some((one) => one.id === old.id))) {
      const { index, isRefused } = this.meant.get(id);
      assert.ok(index <= cursor || isRefused, `vanished: ${id}`);
    }
  }

  /** Whether a message has to wait until the reader deals with a refused upload. */
  isHeld(outbox, id) {
    const line = outbox.find((one) => one.id === id && !one.kind && !this.meant.get(id).isHurried);
    const refused = outbox.filter((one) => one.files && one.state === 'rejected' && one.id < id);
    return refused.some(({ chat, thread }) => chat === line?.chat && thread === line.thread);
  }

  checkAtRest({ outbox }) {
    for (const [id, { kind, index, isRefused, isOptional, isWithdrawn, isAbandoned }] of this.meant) {
      const isShown = outbox.some((one) => one.id === id && one.state === 'rejected');
      assert.ok(index || isRefused || isOptional || this.isHeld(outbox, id), `never sent: ${kind} ${id}`);
      const isRejected = Boolean(isRefused && !index && !isWithdrawn && !isAbandoned && /post|edit/.test(kind));
      assert.equal(isShown, isRejected, `wrong rejection: ${id}`);
    }
  }
}
