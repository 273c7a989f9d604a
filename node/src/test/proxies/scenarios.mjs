// @ts-check
// Tries what 'dchat setup --proxy' prints with the real proxies. PrintedLinesTest runs this file.
// Arguments: a scenario, and the words that start the node's jar. PROXIES selects proxies, and PATH their versions.

import assert from 'node:assert/strict';
import fs from 'node:fs';
import { fileURLToPath } from 'node:url';
import { ADDRESS, IPV6, NAME, PROXIES, eventually, prepare, shell, start, startNode, startProxy } from './machine.mjs';
import { call, open } from './visitor.mjs';

const DEVICES = 2000;
const AT_ONCE = 20;
const SETUP = `dchat setup --address ${ADDRESS} --id one --cluster-name chat --open --name ${NAME} --proxy nginx`;
const BALANCED = fileURLToPath(new URL('../../../../conf/balanced/nginx.conf', import.meta.url));
const ANN = { name: 'ann', password: 'seven blue herons' };

/**
 * Runs the check behind each proxy.
 *
 * @param {(kind: string, log: () => string) => Promise<void>} check
 * @param {(kind: string) => string} [print] returns the setup's output
 */
async function behindEach(check, print = (kind) => shell(`dchat setup --proxy ${kind}`)) {
  for (const kind of PROXIES) {
    const proxy = startProxy(kind, print(kind));
    try {
      await eventually(() => call('/live'));
      await check(kind, proxy.log);
      assert.doesNotMatch(proxy.log(), /deprecat/i);
      console.log(`${kind} passed`);
    } catch (error) {
      console.log(`${kind} failed:`, error, proxy.log().slice(-3000));
      process.exitCode = 1;
    }
    await proxy.stop();
  }
}

const ready = (request = {}) => eventually(async () => assert.equal((await call('/ready', request)).status, 200));

/** @param {string} text */
async function post(text) {
  const body = { type: 'chat', user: 'eve', room: 'general', text, id: text.replaceAll(' ', '-') };
  await eventually(async () => assert.equal((await call('/chat', { method: 'POST', body })).status, 200));
}

/** Returns Ann's registration, with the invitation that the first account needs. */
function invitedAnn() {
  const admin = fs.readFileSync('/etc/dchat/admin-token', 'utf8').trim();
  const answer = shell(`curl -ksSf https://127.0.0.1:9000/v1/invitations --oauth2-bearer ${admin} --json '{}'`);
  return { ...ANN, invitation: JSON.parse(answer).code };
}

/**
 * Signs Ann in, and returns the address that the node has recorded for that.
 *
 * @param {import('./visitor.mjs').Request} request
 */
async function recordedAddress(request) {
  await call('/v1/accounts', { ...request, method: 'POST', body: invitedAnn() });
  const { token } = JSON.parse((await call('/v1/session', { ...request, method: 'POST', body: ANN })).text);
  const list = await call('/v1/sessions', { ...request, headers: { authorization: `Bearer ${token}` } });
  return JSON.parse(list.text).sessions.find((/** @type {{current: boolean}} */ one) => one.current).address;
}

/** @param {number} device */
async function openStream(device) {
  const attempt = () => open('/v1/events', { from: `198.51.100.${2 + (device % 250)}` });
  const first = await attempt();
  // On a busy machine, the node can miss the proxy's connect timeout.
  const stream = first.status === 504 ? await attempt() : first;
  assert.equal(stream.status, 200);
  return stream;
}

/** @param {string} printed */
const withWrongCa = (printed) => printed.replaceAll('/etc/dchat/ca.pem', `/etc/letsencrypt/live/${NAME}/fullchain.pem`);

/**
 * Checks that a webhook's sender learns of the failure, and that no log has the secret.
 *
 * @param {string} kind
 * @param {() => string} log
 */
async function keepsSecret(kind, log) {
  const paths = [
    '/v1/hooks/id/s3cret',
    '/v1/hooks/id/s3cret/slack?thread_key=a',
    '//v1/hooks/id/s3cret',
    '/mail/s3cret',
  ];
  // HAProxy closes connections when it marks a node as down.
  await eventually(async () => {
    const answers = await Promise.all(paths.map((path) => call(path, { method: 'POST', body: { text: 'hi' } })));
    answers.forEach((answer) => assert.ok(answer.status >= 400, `status ${answer.status}`));
    await call('/v1/rooms/other/messages');
  });
  // Other requests are still logged. Apache names the path only for some errors.
  await eventually(() => assert.match(log(), kind === 'apache' ? /proxy\w*:error/ : /rooms\/other/));
  assert.ok(!log().includes('s3cret'), 'the log has the secret');
}

async function secrets() {
  shell(SETUP);
  const node = await startNode();
  const printed = Object.fromEntries(PROXIES.map((kind) => [kind, shell(`dchat setup --proxy ${kind}`)]));
  await behindEach(keepsSecret, (kind) => withWrongCa(printed[kind]));
  await node.kill();
  await behindEach(keepsSecret, (kind) => printed[kind]);

  const nginx = start(['nginx', '-p', '/run', '-c', BALANCED, '-g', 'daemon off;']);
  await eventually(() => shell('curl -s -d hi 127.0.0.1:8080/{v1/hooks/id,mail}/s3cret 127.0.0.1:8080/v1/rooms/other'));
  const log = nginx.log() + fs.readFileSync('/run/error.log', 'utf8');
  assert.match(log, /rooms\/other/);
  assert.doesNotMatch(log, /s3cret/);
}

async function crowd() {
  shell(SETUP);
  await startNode();
  await behindEach(async (kind) => {
    await ready();
    /** @type {Awaited<ReturnType<typeof open>>[]} */
    const streams = [];
    try {
      while (streams.length < DEVICES) {
        const first = streams.length;
        streams.push(...(await Promise.all(Array.from({ length: AT_ONCE }, (_, i) => openStream(first + i)))));
      }
      await post(`hello through ${kind}`);
      const waiting = new Set(streams);
      await eventually(() => {
        streams.filter((stream) => stream.text.includes(`hello through ${kind}`)).forEach((s) => waiting.delete(s));
        assert.equal(waiting.size, 0);
      });
      shell(`curl -fsS -m 30 http://${ADDRESS}/`); // Debian's default site, or HAProxy's redirect.
    } finally {
      console.log(`${kind} opened ${streams.length} streams`);
      streams.forEach((stream) => stream.close());
    }
  });
}

async function visitors() {
  shell(`${SETUP}\necho 'dchat.http.trusted-proxies = ["127.0.0.1"]' >> /etc/dchat/dchat.conf`);
  await startNode();
  await behindEach(async (kind) => {
    await ready();
    assert.match((await call('/ready', { from: IPV6, to: IPV6 })).text, /ready/);
    for (const address of [ADDRESS, `[${IPV6}]`]) {
      const curl = `curl -sS --resolve '${NAME}:80:${address}' http://${NAME}`;
      assert.equal(shell(`${curl}'/a?b=c' -o /dev/null -w '%{redirect_url}'`), `https://${NAME}/a?b=c`);
      if (kind === 'nginx' || kind === 'apache') {
        assert.equal(shell(`${curl}/.well-known/acme-challenge/token`), 'proof');
      }
    }
    const headers = { 'x-forwarded-for': '192.0.2.66, 203.0.113.7' };
    assert.equal(await recordedAddress({ from: '127.0.0.1', headers }), '203.0.113.7', 'through a tunnel');
    assert.equal(await recordedAddress({ from: '198.51.100.9', headers }), '198.51.100.9', 'forged');
    assert.equal((await call('/metrics', { from: ADDRESS })).status, 403);
    for (const path of ['/metrics?', '//metrics', '/%6detrics', '/a/../metrics']) {
      assert.doesNotMatch((await call(path, { from: ADDRESS })).text, /dchat_raft/, path);
    }
    assert.match(shell(`curl -ksS https://${ADDRESS}:9000/metrics`), /dchat_raft/);
  });
}

async function minority() {
  shell(SETUP);
  const last = await startNode();
  const others = [];
  for (const n of [1, 2]) {
    shell(`$(cat /etc/dchat/join-command) --address ${ADDRESS} --id node${n} --config /etc/dchat/${n} \
      --http-port 900${n} --raft-port 1000${n}`);
    const node = await startNode(`/etc/dchat/${n}`);
    await eventually(() => assert.match(node.log(), /is now a voter/));
    others.push(node);
  }
  const printed = Object.fromEntries(PROXIES.map((kind) => [kind, shell(`dchat setup --proxy ${kind}`)]));
  Object.values(printed).forEach((text) => assert.match(text, /:9000.*:9001.*:9002/s));
  await behindEach(
    async (kind) => {
      await post(`before ${kind}`);
      assert.equal((await call('/metrics')).status, 403);
      const hook = await call('/v1/hooks/id/s3cret', { method: 'POST', body: { text: 'hi' } });
      assert.match(hook.text, /urn:dchat:problem/, 'a node has answered');
    },
    (kind) => printed[kind],
  );
  await behindEach(keepsSecret, (kind) => withWrongCa(printed[kind]));
  const admin = fs.readFileSync('/etc/dchat/admin-token', 'utf8').trim();
  shell(`curl -ksSf https://${ADDRESS}:9000/v1/accounts --json '${JSON.stringify(invitedAnn())}'`);
  const bot = shell(`curl -ksSf https://${ADDRESS}:9000/v1/bots --oauth2-bearer ${admin} --json '{"name":"scraper"}'`);

  await Promise.all(others.map((node) => node.kill()));
  await eventually(() => assert.match(shell(`curl -ksi https://${ADDRESS}:9000/ready`), /^HTTP\S+ 503/));
  const scrape = `curl -ksSi --interface 198.51.100.9 https://${ADDRESS}:9000/metrics`;
  assert.match(shell(scrape), /^HTTP\S+ 401/);
  assert.match(shell(`${scrape} --oauth2-bearer ${JSON.parse(bot).token}`), /dchat_raft_leader_known\S* 0/);
  /** @type {Record<string, RegExp>} */
  const noticed = { caddy: /status_code":503/, haproxy: /dchat_nodes\/\w+_9000 is DOWN/ };
  const read = async () => assert.match((await call('/v1/rooms/general/messages')).text, /before/);
  await behindEach(
    async (kind, log) => {
      await eventually(() => assert.match(log(), noticed[kind] ?? /^/));
      await eventually(read);
      for (let i = 0; i < 10; i++) await read();
      const stream = await openStream(0);
      await eventually(() => assert.match(stream.text, /event: ?cluster/));
      stream.close();
    },
    (kind) => printed[kind],
  );

  await last.kill();
  await behindEach(
    async (kind, log) => {
      assert.ok((await call('/v1/rooms/general/messages')).status >= 502);
      await keepsSecret(kind, log);
    },
    (kind) => printed[kind],
  );
}

async function move() {
  const to = '10.0.0.31';
  const warning = /this machine doesn't have it/;
  let proxy = startProxy('nginx', shell(SETUP));
  let node = await startNode();
  await post('before the move');
  await call('/v1/accounts', { method: 'POST', body: invitedAnn() });
  const { token } = JSON.parse((await call('/v1/session', { method: 'POST', body: ANN })).text);
  assert.doesNotMatch(node.log(), warning);
  await Promise.all([node.kill(), proxy.stop()]);

  shell(`ip address del ${ADDRESS}/32 dev lo; ip address add ${to}/32 dev lo`);
  node = await startNode();
  assert.match(node.log(), warning);
  await node.kill();

  const manual = fs.readFileSync(new URL('../../../docs/operate/membership.md', import.meta.url), 'utf8');
  const [, commands] = /## Move the server.*?```sh\n(.*?)```/s.exec(manual) ?? assert.fail('no such section');
  const printed = shell(`systemctl() { :; }\n${commands}`);
  node = await startNode();
  proxy = startProxy('nginx', printed);
  await ready({ to });
  assert.doesNotMatch(node.log(), warning);
  assert.ok(!printed.includes(ADDRESS), printed);
  assert.equal(shell(`grep -rlF ${ADDRESS} /etc/dchat || true`), '');
  assert.equal((await call('/v1/sessions', { to, headers: { authorization: `Bearer ${token}` } })).status, 200);
  assert.match((await call('/v1/rooms/general/messages', { to })).text, /before the move/);

  // Another machine gets the old address, and claims to be a proxy.
  shell(`ip address add ${ADDRESS}/32 dev lo`);
  assert.equal(await recordedAddress({ to, from: ADDRESS, headers: { 'x-forwarded-for': '203.0.113.7' } }), ADDRESS);
  // The join command leads to the new address.
  shell(
    `$(cat /etc/dchat/join-command) --address ${to} --id two --config /etc/dchat/2 --http-port 9001 --raft-port 10001`,
  );
  await proxy.stop();
  console.log('move passed');
}

prepare();
/** @type {Record<string, () => Promise<void>>} */
const scenarios = { crowd, visitors, secrets, minority, move };
await scenarios[process.argv[2]]();
process.exit();
