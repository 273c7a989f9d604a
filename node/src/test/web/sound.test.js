import assert from 'node:assert/strict';
import { test } from 'node:test';
import { MEMBER, opened } from './sample.js';

const model = opened({ me: MEMBER });
const news = (index) => ({ chat: '#ops', index });
const provide = (name, value) => Object.defineProperty(globalThis, name, { value, configurable: true });

/** Two tabs with the sound turned on. Without HTTPS, they share storage but no locks. */
async function browser(t, { blocked = 0 } = {}) {
  const storage = new Map([['dchat.sound', 'true']]);
  const start = t.mock.fn();
  const param = { setValueAtTime: () => param, exponentialRampToValueAtTime() {} };
  const node = { frequency: param, gain: param, connect: () => node, start, stop() {} };
  t.mock.method(globalThis, 'setTimeout', (run) => setImmediate(run));
  provide('navigator', {});
  provide('localStorage', {
    getItem: (key) => storage.get(key),
    setItem: (key, value) => storage.set(key, value),
    removeItem: (key) => storage.delete(key),
  });
  provide(
    'AudioContext',
    class {
      state = blocked-- > 0 ? 'suspended' : 'running';
      createOscillator = () => node;
      createGain = () => node;
      async resume() {}
      suspend() {}
    },
  );
  const tabs = await Promise.all([1, 2].map((tab) => import(`./notifications/sound.js?${t.name}${tab}`)));
  return { tabs, sounds: () => start.mock.callCount() };
}

for (const blocked of [0, 1]) {
  test(`two tabs play once, with audio blocked in ${blocked}`, async (t) => {
    const { tabs, sounds } = await browser(t, { blocked });
    await Promise.all(tabs.map((tab) => tab.playSound(model, news(3))));
    assert.equal(sounds(), 1);
  });
}

test('a background tab is silent while another has the focus', async (t) => {
  const { tabs, sounds } = await browser(t);
  const on = {};
  provide('addEventListener', (type, listener) => (on[type] = listener));
  tabs[0].watchSound();
  on.click();
  await tabs[1].playSound(model, news(3));
  assert.equal(sounds(), 0);
  on.blur();
  await tabs[1].playSound(model, news(4));
  assert.equal(sounds(), 1);
});

test('nothing plays during quiet hours, or after another tab has turned the sound off', async (t) => {
  const { tabs, sounds } = await browser(t);
  const quietHours = { hours: 'always', timeZone: 'UTC', rooms: [], periods: [{ from: 0, to: 7 * 24 * 60 }] };
  await tabs[0].playSound({ ...model, quietHours }, news(3));
  tabs[1].setSound(false);
  await tabs[0].playSound(model, news(4));
  assert.equal(sounds(), 0);
});
