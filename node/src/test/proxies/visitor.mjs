// @ts-check
// Requests as a browser sends them: over HTTP/2, with one connection for each device.

import http2 from 'node:http2';
import tls from 'node:tls';
import { ADDRESS, NAME } from './machine.mjs';

const TIMEOUT_MS = 30_000;
const secureContext = tls.createSecureContext();

/**
 * @typedef {object} Request
 * @property {string} [from] the visitor's address
 * @property {string} [to] the proxy's address
 * @property {string} [method]
 * @property {object} [body]
 * @property {Record<string, string>} [headers]
 */

/**
 * Resolves when the response begins. Its text keeps growing.
 *
 * @param {string} path
 * @param {Request} [request]
 * @returns {Promise<{status: number, text: string, ended: Promise<unknown>, close: () => void}>}
 */
export function open(path, { to = ADDRESS, from = '198.51.100.1', method = 'GET', body, headers } = {}) {
  const options = { host: to, port: 443, localAddress: from, servername: NAME, ALPNProtocols: ['h2'] };
  const session = http2.connect(`https://${NAME}`, {
    createConnection: () => tls.connect({ ...options, secureContext, rejectUnauthorized: false }),
  });
  const stream = session.request({ ':path': path, ':method': method, ...headers });
  stream.end(body && JSON.stringify(body));
  const ended = new Promise((resolve) => stream.on('close', resolve));
  const response = { status: 0, text: '', ended, close: () => session.destroy() };
  stream.on('data', (text) => (response.text = (response.text + text).slice(-8192)));
  stream.on('close', response.close);
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => session.destroy(new Error(`no answer to ${path}`)), TIMEOUT_MS);
    session.on('error', reject);
    stream.on('error', reject);
    stream.on('close', () => reject(new Error(`${path} was closed`)));
    stream.on('response', (head) => {
      clearTimeout(timer);
      resolve(Object.assign(response, { status: Number(head[':status']) }));
    });
  });
}

/**
 * Returns the whole response.
 *
 * @param {string} path
 * @param {Request} [request]
 */
export async function call(path, request) {
  const response = await open(path, request);
  await response.ended;
  return response;
}
