import assert from 'node:assert/strict';
import { test } from 'node:test';
import { remember } from './emoji/emoji.js';
import { deedsFor } from './messages/deeds.js';
import { MEMBER, line, opened } from './sample.js';

const stored = new Map();
const value = { getItem: (key) => stored.get(key), setItem: (key, text) => stored.set(key, text) };
Object.defineProperty(globalThis, 'localStorage', { value, configurable: true });

const actions = { archived: () => false, current: () => '#general', rules: () => false };
const toolbar = () =>
  deedsFor(line(1), opened({ me: MEMBER }), actions)
    .slice(0, 3)
    .map(({ emoji }) => emoji)
    .join('');

test('quick reactions keep their places, and only a frequent reaction replaces the rarest one', async () => {
  ['😭', '🍕', '💀'].forEach(remember);
  assert.equal(toolbar(), '👍👀✅');
  const { countReaction } = await import('./emoji/quick-reactions.js');
  ['✅', '✅', '✅', '💀', '🎉', '🎉'].forEach(countReaction);
  assert.equal(toolbar(), '👍👀✅');
  countReaction('🎉');
  assert.equal(toolbar(), '👍🎉✅');
});
