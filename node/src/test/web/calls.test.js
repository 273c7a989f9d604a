import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { test } from 'node:test';
import { api } from './api/calls.js';
import { send } from './api/client.js';

test('only the folder api knows the paths of the API and sends requests to it', () => {
  const sources = readdirSync('.', { recursive: true }).filter((name) =>
    /^(app|(?!api\b|simulation\b)\w+[/\\].*)\.js$/.test(name),
  );
  const calling = /['`]\/(v1\/|chat')|nodes\.(ask|attempt)\(|\bfetch\((?!`\/web\/)/;
  assert.ok(sources.length > 40);
  assert.deepEqual(
    sources.filter((name) => calling.test(readFileSync(name, 'utf8'))),
    [],
  );
});

test('parameters stay text, and those without a value are left out', () => {
  assert.equal(api.search('a&b #c+').path, '/v1/search?limit=50&q=a%26b%20%23c%2B');
  assert.equal(api.messages('@bob', { before: undefined, after: 0 }).path, '/v1/dms/bob/messages?after=0');
});

test('an item is read without the parameter that an older node refuses', async () => {
  const paths = [];
  const ask = async (method, path) => ({ status: paths.push(path) === 1 ? 400 : 200, data: {} });
  assert.ok((await send({ ask }, api.readActivity(7))).ok);
  assert.deepEqual(paths, ['/v1/activity/7/read?threads=false', '/v1/activity/7/read']);
});
