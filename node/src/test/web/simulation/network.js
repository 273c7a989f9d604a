/** Time, and the network between one page and two nodes. The second node lags behind the first. */

import { effectOf } from './deliveries.js';
import { READER, SimulatedNode } from './node.js';

export const URLS = ['http://leader.test', 'http://follower.test'];

const MUTED = { status: 403, data: { code: 'muted', detail: 'muted' } };
const CLUSTER = { clusterId: 'c1', leader: 'node0', term: 1, nodes: URLS };
const SIGN_OF_LIFE = `event: cluster\ndata: ${JSON.stringify(CLUSTER)}\n\n`;

/** Lets all promises settle that don't wait for the simulation. */
export const settle = () => new Promise(setImmediate);

export class Network {
  now = Date.parse('2026-11-20T12:00:00Z');
  timers = new Set();
  /** The requests that have changed the leader. The follower applies them later. */
  log = [];
  /** Requests on their way to a node, and responses on their way back: functions that deliver them. */
  inFlight = [];
  /** The first answer to each idempotency key. */
  answers = new Map();
  streams = [];
  offline = false;
  isCalm = false;
  /** Called with each change that the page requests, before the leader applies it. Returns what to call afterwards. */
  onChange = () => () => {};
  /** Called with each request as it leaves the page. */
  onSend = () => {};

  constructor(dice) {
    this.dice = dice;
    const pageSize = dice.pick([8, 8, 100]);
    const hasQuietHours = dice.chance(0.2);
    // The recorded outcomes and known seeds depend on the number of draws.
    dice.chance(0.9);
    this.leader = new SimulatedNode(pageSize, hasQuietHours);
    this.follower = new SimulatedNode(pageSize, hasQuietHours);
  }

  /** Replaces the globals through which a page reaches the world. */
  install() {
    const start = (repeats) => (action, millis) => {
      const timer = { action, due: this.now + (millis ?? 0), every: repeats && millis };
      this.timers.add(timer);
      return timer;
    };
    Object.assign(globalThis, {
      setTimeout: start(false),
      setInterval: start(true),
      clearTimeout: (timer) => this.timers.delete(timer),
      fetch: (url, options) => this.fetch(url, options),
      TextDecoderStream: class {},
    });
    Date.now = () => this.now;
    Math.random = this.dice.next;
  }

  /** Drops everything that belongs to a page that was closed. */
  forgetPage() {
    this.timers.clear();
    this.inFlight = [];
    this.streams = [];
  }

  async pass(millis) {
    this.now += millis;
    for (const timer of [...this.timers].filter(({ due }) => due <= this.now).sort((a, b) => a.due - b.due)) {
      if (!this.timers.has(timer)) continue;
      if (timer.every) timer.due = this.now + timer.every;
      else this.timers.delete(timer);
      timer.action();
    }
    await settle();
  }

  commit(request) {
    this.log.push(request);
    return this.leader.request(request);
  }

  /** Makes the follower apply the log up to an index. */
  replicate(index) {
    const { follower, leader, log } = this;
    while (follower.index < Math.min(index, leader.index)) follower.request(log[follower.index - 1]);
  }

  /** The response is usually computed now, and arrives when `deliver` chooses it. */
  fetch(url, { method = 'GET', headers = {}, body, signal }) {
    const origin = URLS.find((one) => url.startsWith(one));
    const path = url.slice(origin.length);
    const node = method === 'GET' && origin === URLS[1] ? this.follower : this.leader;
    if (this.offline) return Promise.reject(new TypeError('offline'));
    if (/^\/health|\/(typing|audience)$/.test(path)) return Promise.resolve(response({ status: 200, data: {} }, 0));
    if (path.startsWith('/v1/events')) return Promise.resolve(this.stream(node, path, headers, signal));
    this.replicate(Number(headers['X-DChat-Min-Index'] ?? 0));
    const request = { user: READER, method, path, body: body && JSON.parse(body), key: headers['Idempotency-Key'] };
    this.onSend(request);
    const isSlow = effectOf(request) && this.fails('slow requests', 0.5);
    const answer = !isSlow && this.answer(node, request);
    return new Promise((resolve, reject) => {
      signal?.addEventListener('abort', reject);
      this.inFlight.push((isLost) =>
        isLost || signal?.aborted ? reject(new TypeError('lost')) : resolve(answer || this.answer(node, request)),
      );
    });
  }

  fails = (name, probability) => !this.isCalm && this.dice.uses(name) && this.dice.chance(probability);

  answer(node, request) {
    if (this.fails('elections', 0.05)) return response({ status: 503, data: { code: 'no-leader' } }, 0);
    if (request.method === 'GET') return response(node.request(request), node.index);
    const changed = this.onChange(request);
    const isRefused = effectOf(request) && this.fails('rejections', 0.12);
    const key = request.key ?? effectOf(request)?.id;
    const result = this.answers.get(key) ?? (isRefused ? MUTED : this.commit(request));
    if (key && result.status === 200) this.answers.set(key, result);
    changed(result);
    return response(result, node.index);
  }

  /** Resolves to whether an upload has succeeded. */
  upload = () => new Promise((resolve) => this.inFlight.push(() => resolve(!this.fails('rejections', 0.1))));

  deliver(isLost = false) {
    this.inFlight.splice(this.dice.below(this.inFlight.length), 1)[0]?.(isLost);
  }

  stream(node, path, headers, signal) {
    const query = new URLSearchParams(path.split('?')[1]);
    const after = Number(headers['Last-Event-ID'] ?? query.get('after'));
    const names = (query.get('also') ?? '').split(',');
    const also = names.map((name) => this.leader.named(name)?.id);
    const carries = ({ type, where, joined, data }) =>
      joined !== false ||
      where.joined ||
      also.includes(where.id) ||
      names.includes(where.name) ||
      data.cause ||
      /^(room_|read|message_delete)/.test(type);
    const waiting = after && after >= node.limitedAt ? node.missed(after).filter(carries) : [node.snapshot(also)];
    const stream = { node, waiting, carries, also, position: Math.max(after, node.index), isOpen: true };
    stream.close = () => {
      stream.isOpen = false;
      stream.reader?.({ done: true });
    };
    signal.addEventListener('abort', stream.close);
    this.streams = [stream];
    const read = () => new Promise((resolve) => (stream.isOpen ? (stream.reader = resolve) : resolve({ done: true })));
    return { ...response({ status: 200 }, node.index), body: { pipeThrough: () => ({ getReader: () => ({ read }) }) } };
  }

  /** Sends the page up to so many events, and the sign of life that tells it that it is online. */
  push(most) {
    for (const stream of this.streams.filter(({ isOpen, reader }) => isOpen && reader)) {
      const { events } = stream.node;
      const fresh = events.slice(events.findLastIndex(({ id }) => id <= stream.position) + 1);
      if (stream.position >= stream.node.limitedAt) stream.waiting.push(...fresh.filter(stream.carries));
      else stream.waiting.push({ id: stream.position, type: 'people', data: {} }, stream.node.snapshot(stream.also));
      stream.position = Math.max(stream.position, stream.node.index);
      const frame = ({ id, type, data }) => `id: ${id}\nevent: ${type}\ndata: ${JSON.stringify(data)}\n\n`;
      stream.reader({ value: stream.waiting.splice(0, most).map(frame).join('') + SIGN_OF_LIFE });
    }
  }

  breakStreams() {
    for (const stream of this.streams) stream.close();
  }
}

function response({ status, data }, applied) {
  const text = JSON.stringify(data);
  const headers = new Map([['X-DChat-Applied-Index', String(applied)]]);
  return { status, ok: status < 300, headers, text: async () => text };
}
