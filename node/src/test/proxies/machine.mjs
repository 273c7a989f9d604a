// @ts-check
// A Debian server in private namespaces, whose changes to /etc and /var vanish with this process.

import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import fs from 'node:fs';
import { setTimeout } from 'node:timers/promises';

export const NAME = 'chat.example.org';
export const ADDRESS = '10.0.0.30';
export const IPV6 = '2001:db8::30';

/** The words that start the node's jar. */
const JAR = process.argv.slice(3);

/**
 * Runs shell commands, in which `dchat` and `sudo` are defined, and returns their output.
 *
 * @param {string} commands
 */
export function shell(commands) {
  const functions = 'jar=("$@"); dchat() { "${jar[@]}" "$@"; }; sudo() { "$@"; }'; // eslint-disable-line no-template-curly-in-string -- for bash
  return execFileSync('bash', ['-ec', `${functions}\n${commands}`, 'bash', ...JAR], { encoding: 'utf8' });
}

export function prepare() {
  assert.equal(process.pid, 1, 'Run this with: unshare --net --mount --pid --fork --mount-proc --kill-child');
  shell(`
    mount -t tmpfs tmpfs /run
    for folder in etc var; do
      mkdir /run/$folder /run/$folder-work
      mount -t overlay overlay -o lowerdir=/$folder,upperdir=/run/$folder,workdir=/run/$folder-work /$folder
    done
    rm -rf /etc/dchat /var/lib/dchat /etc/letsencrypt
    sed -i 's,log /dev/log,log stdout,' /etc/haproxy/haproxy.cfg
    ip link set lo up
    ip address add ${ADDRESS}/32 dev lo
    ip address add ${IPV6}/128 dev lo nodad
    ip route add local 198.51.100.0/24 dev lo
    mkdir -p /run/lock /run/haproxy /var/www/html/.well-known/acme-challenge /etc/letsencrypt/live/${NAME}
    printf proof > /var/www/html/.well-known/acme-challenge/token
    cd /etc/letsencrypt/live/${NAME}
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=${NAME} \
      -keyout privkey.pem -out fullchain.pem 2> /dev/null
    cat fullchain.pem privkey.pem > /etc/haproxy/${NAME}.pem`);
}

/**
 * Waits until the check no longer throws.
 *
 * @param {() => unknown} check
 */
export async function eventually(check) {
  const deadline = Date.now() + 90_000;
  for (;;) {
    try {
      return await check();
    } catch (error) {
      if (Date.now() > deadline) throw error;
      await setTimeout(200);
    }
  }
}

/**
 * Starts a program in its own process group.
 *
 * @param {string[]} command
 */
export function start([program, ...words]) {
  const child = spawn(program, words, { detached: true, env: { ...process.env, HOME: '/run' } });
  const closed = new Promise((resolve) => child.on('close', resolve));
  let log = '';
  [child.stdout, child.stderr].forEach((stream) => stream.on('data', (text) => (log += text)));
  return {
    log: () => log,
    kill() {
      if (child.pid && child.exitCode === null) process.kill(-child.pid, 'SIGKILL');
      return closed;
    },
  };
}

/** @param {string} [folder] of the configuration */
export async function startNode(folder = '/etc/dchat') {
  const node = start([...JAR, '--config', `${folder}/dchat.conf`]);
  await eventually(() => assert.match(node.log(), /is listening/));
  return node;
}

/** @type {Record<string, string>} */
const COMMANDS = {
  caddy: 'caddy run --config /etc/caddy/Caddyfile',
  // As under systemd.
  nginx: 'prlimit --nofile=1024: nginx -c /etc/nginx/nginx.conf -e stderr -g "daemon off;"',
  haproxy: 'haproxy -db -f /etc/haproxy/haproxy.cfg',
  apache: 'apache2ctl -DFOREGROUND',
};

export const PROXIES = process.env.PROXIES?.split(' ') ?? Object.keys(COMMANDS);

/**
 * Does what the setup has printed, on top of Debian's configuration, and starts the proxy.
 *
 * @param {string} kind
 * @param {string} printed
 */
export function startProxy(kind, printed) {
  const [, file, rest] =
    /Put these lines into (\S+)(.*) must resolve to the proxy/s.exec(printed) ?? assert.fail(printed);
  const lines = rest.split('\n').filter((line) => line.startsWith('  '));
  const before = fs.existsSync(file) ? fs.readFileSync(file, 'utf8') : '';
  // Caddy would order its certificate from Let's Encrypt.
  const ownCa = kind === 'caddy' ? '{\nlocal_certs\nskip_install_trust\n}\n' : '';
  fs.writeFileSync(file, `${ownCa}${before}${lines.join('\n')}\n`);
  printed.match(/a2(en|dis)mod .*/g)?.forEach((command) => shell(command));
  shell('rm -f /run/apache2/apache2.pid /var/log/{nginx,apache2}/*');
  const [, files, connections] = /"(worker_rlimit_nofile \d+;)".*"(worker_connections \d+;)"/s.exec(printed) ?? [];
  if (files) {
    shell(`sed -i '/^worker_rlimit_nofile/d; s/worker_connections .*/${connections}/' /etc/nginx/nginx.conf
      sed -i '1i ${files}' /etc/nginx/nginx.conf`);
  }
  const proxy = start(['sh', '-c', `exec ${COMMANDS[kind]}`]);
  return {
    log: () => proxy.log() + shell('find /var/log/{nginx,apache2} -type f -exec tail -c 500000 {} +'),
    async stop() {
      await proxy.kill();
      await eventually(() => assert.equal(shell('ss -Hltn "sport = 443 or sport = 80"'), ''));
      fs.writeFileSync(file, before);
    },
  };
}
