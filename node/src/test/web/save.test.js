import assert from 'node:assert/strict';
import { test } from 'node:test';
import { saveFile } from './files/save.js';

test('the iPhone’s app shares a file, and needs another tap only if the sheet didn’t open', async () => {
  globalThis.matchMedia = () => ({ matches: true });
  for (const [error, isDone] of [
    ['', true],
    ['AbortError', true],
    ['NotAllowedError', false],
  ]) {
    let shared;
    async function share({ files }) {
      [shared] = files;
      if (error) throw new DOMException('', error);
    }
    const value = { standalone: true, canShare: () => true, share };
    Object.defineProperty(globalThis, 'navigator', { value, configurable: true });
    assert.equal(await saveFile(new Blob(['%PDF']), { name: 'plan.pdf', type: 'application/pdf' }), isDone);
    assert.deepEqual([shared.name, shared.type], ['plan.pdf', 'application/pdf']);
  }
});
