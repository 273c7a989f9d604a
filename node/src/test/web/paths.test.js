import assert from 'node:assert/strict';
import { test } from 'node:test';
import { messagePath, path } from './api/paths.js';

/** Browsers read an address like this. */
const asked = (place) => new URL(place, 'http://node').pathname;

test('a request always names the message that was meant, whatever its id contains', () => {
  for (const id of ['m1#x', 'm1?x', 'build/17', '100%', 'a&b=c', '+1', '..%2f']) {
    const place = asked(messagePath('#general', id));
    assert.equal(decodeURIComponent(place.split('/').at(-1)), id);
    assert.equal(place.split('/').length, 6);
  }
  for (const id of ['.', '..']) assert.equal(asked(messagePath('@bob', id)).split('/').length, 6);
});

test('each value is one segment of a path', () => {
  assert.equal(path`/v1/rooms/${'a/b'}/members/${'x?'}`, '/v1/rooms/a%2Fb/members/x%3F');
});
