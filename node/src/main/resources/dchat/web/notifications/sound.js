// @ts-check
/** The optional sound for notifications. Every tab receives a message, but only one plays. */

import { chatOf } from '../state/model.js';
import { keep, recall } from '../storage/storage.js';
import { isQuiet } from './levels.js';

/** Messages within this time share one sound. */
const GAP = 2000;
const TAB = Math.random();

/** @type {AudioContext | undefined} */ let audio;

const wait = (/** @type {number} */ millis) => new Promise((done) => void setTimeout(done, millis));

export const wantsSound = () => recall('sound', false);

/** Plays a sample when the sound is turned on. @param {boolean} on */
export function setSound(on) {
  keep('sound', on || null);
  if (on) withAudio(chime);
}

/** Lets other tabs know when this one has the focus. */
export function watchSound() {
  for (const type of ['focus', 'click', 'keydown', 'change']) {
    addEventListener(type, () => {
      if (!wantsSound()) return;
      // Safari allows audio only if it was first started by a click or key.
      if (!audio && type !== 'focus') withAudio(() => {});
      if (audio) keep('sound-tab', TAB);
    });
  }
  for (const type of ['blur', 'pagehide'])
    addEventListener(type, () => recall('sound-tab', 0) === TAB && keep('sound-tab', null));
}

/** @param {import('../state/model.js').Model} model @param {import('./notify.js').News} news */
export async function playSound(model, { chat, index, reminder, page }) {
  if (!page && isQuiet(model, chatOf(model, chat))) return;
  // Only the focused tab knows whether the reader has seen the message.
  if (!wantsSound() || recall('sound-tab', TAB) !== TAB) return;
  await withAudio((context) => {
    const playOnce = (/** @type {unknown} */ lock) => lock && isNew(reminder ?? index) && chime(context);
    return navigator.locks?.request('dchat.sound', { ifAvailable: true }, playOnce) ?? playOnce(true);
  });
}

/** A background tab may get to a message long after the others. @param {number} index */
function isNew(index) {
  const played = recall('sounded', []);
  keep('sounded', [...played, index].slice(-50));
  return !played.includes(index);
}

let users = 0;

/** Does nothing if the browser blocks audio, so that another tab can play. @param {(context: AudioContext) => unknown} use */
async function withAudio(use) {
  const context = (audio ??= new AudioContext());
  users++;
  await Promise.race([context.resume().catch(() => {}), wait(GAP)]);
  if (context.state === 'running') await use(context);
  // A running context keeps the audio device awake.
  if (--users === 0) context.suspend();
}

/** Plays two short rising notes. @param {AudioContext} context */
function chime(context) {
  const [tone, volume, now] = [context.createOscillator(), context.createGain(), context.currentTime];
  tone.frequency.setValueAtTime(660, now).setValueAtTime(880, now + 0.09);
  volume.gain.setValueAtTime(0.2, now).exponentialRampToValueAtTime(0.001, now + 0.5);
  tone.connect(volume).connect(context.destination);
  tone.start();
  tone.stop(now + 0.5);
  return wait(GAP);
}
