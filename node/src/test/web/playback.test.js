import assert from 'node:assert/strict';
import { afterEach, test } from 'node:test';
import { durationIn, durationWords, withDuration } from './files/duration.js';
import { playback } from './files/playback.js';

globalThis.addEventListener = () => {};
globalThis.Audio = class {
  paused = true;
  play = async () => void (this.paused = false);
  pause = () => void (this.paused = true);
  load = this.pause;
  removeAttribute = (name) => delete this[name];
};
afterEach(() => playback.stop());

/** Presses a file's button, and returns a function that finishes its download. */
function press(id) {
  let finish;
  const content = () => new Promise((resolve) => (finish = resolve));
  const pressed = playback.toggle({ id, name: `${id}.mp3`, type: 'text/html' }, { content });
  return (blob = new Blob([id])) => {
    finish(blob);
    return pressed;
  };
}

test('the file that was chosen last plays, as audio, whichever download ends last', async () => {
  const [first, second] = [press('first'), press('second')];
  await second();
  await first();
  const playing = await (await fetch(playback.audio.src)).blob();
  assert.deepEqual([await playing.text(), playing.type, playback.isPlaying()], ['second', 'audio/mpeg', true]);
});

test('a second press cancels a download, and repeats a failed one', async () => {
  const cancelled = press('note');
  press('note');
  await cancelled();
  assert.equal(playback.audio.paused, true);
  await press('note')(null);
  assert.match(playback.problem, /couldn’t be loaded/);
  await press('note')();
  assert.deepEqual([playback.problem, playback.audio.paused], ['', false]);
});

test('audio does not start by itself after an outage', async () => {
  async function content(file, { onOutage }) {
    onOutage?.();
    return new Blob(['late']);
  }
  await playback.toggle({ id: 'note', name: 'note.mp3' }, { content });
  assert.equal(playback.audio.paused, true);
});

test('a preview carries a duration if the video states one', async () => {
  const jpeg = new Blob([new Uint8Array([0xff, 0xd8, 0xff, 0xd9])]);
  const read = [0.2, 59.6, 999_998, Infinity, NaN].map((seconds) => durationIn(withDuration(jpeg, seconds)));
  assert.deepEqual(await Promise.all(read), [1, 60, 999_998, 0, 0]);
  assert.deepEqual([0, 59.9, 600, 3723].map(durationWords), ['0:00', '0:59', '10:00', '1:02:03']);
});
