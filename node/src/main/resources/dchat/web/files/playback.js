// @ts-check
/** The page's one audio element. It is outside the document, so it keeps playing when its message leaves the page. */

import { playableType } from './formats.js';
/** @import { Actions } from '../app/actions.js' */

class Playback extends EventTarget {
  /** @type {import('./files.js').SharedFile | null} */ file = null;
  /** @type {HTMLAudioElement | null} */ audio = null;
  /** @type {AbortController | null} */ loading = null;
  received = 0;
  problem = '';

  /** @param {Partial<Playback>} [change] */
  show(change) {
    Object.assign(this, change);
    this.dispatchEvent(new Event('change'));
  }

  element() {
    if (this.audio) return this.audio;
    const audio = new Audio();
    audio.onplay = audio.onpause = audio.ontimeupdate = audio.ondurationchange = audio.onratechange = () => this.show();
    audio.onended = () => this.stop();
    audio.onerror = () => this.show({ problem: 'This browser can’t play this file.' });
    // Only videos are in the document.
    addEventListener('play', () => audio.pause(), true);
    return (this.audio = audio);
  }

  isPlaying = () => Boolean(this.file && !this.problem && (this.loading || !this.audio?.paused));

  /** Plays or pauses a file, or cancels its download. @param {import('./files.js').SharedFile} file @param {Actions} actions */
  async toggle(file, actions) {
    const audio = this.element();
    if (file.id !== this.file?.id || this.problem) {
      // This calls load() during the tap, without which Safari would refuse to play after the download.
      this.stop();
      const loading = new AbortController();
      this.show({ file, loading });
      const onProgress = (/** @type {number} */ received) => this.show({ received });
      // Waiting for the network would start the sound at a moment that nobody expects.
      const fail = () => {
        loading.abort();
        this.show({ loading: null, problem: 'This file couldn’t be loaded.' });
      };
      const options = { signal: loading.signal, distance: () => -1, onProgress, onOutage: fail };
      const content = await actions.content(file, options);
      if (loading.signal.aborted) return;
      if (!content) return fail();
      this.show({ loading: null });
      audio.src = URL.createObjectURL(new Blob([content], { type: playableType(file) }));
    } else if (this.isPlaying()) return this.loading ? this.stop() : audio.pause();
    // If the browser wants another tap, the button shows Play again.
    await audio.play().catch(() => {});
  }

  stop() {
    this.loading?.abort();
    URL.revokeObjectURL(this.audio?.src ?? '');
    this.audio?.removeAttribute('src');
    this.audio?.load();
    this.show({ file: null, loading: null, received: 0, problem: '' });
  }
}

export const playback = new Playback();
