import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { test } from 'node:test';
import { api } from './api/calls.js';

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
