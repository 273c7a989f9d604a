import assert from 'node:assert/strict';
import { test } from 'node:test';
import { POLICY } from './accounts/directory.js';
import { MEMBER, after, opened } from './sample.js';
import { withChat } from './state/model.js';
import { MAIN } from './state/panes.js';

// A real one would keep the process alive.
globalThis.BroadcastChannel = class {};
const { hasExcerpt } = await import('./files/excerpt.js');
const { attach, dropRefusal } = await import('./files/file-actions.js');

test('every refused file is named', async () => {
  let model = { ...opened({ me: MEMBER }), data: { [POLICY]: { 'files.max-mib': 1 } } };
  const files = [new File([new Uint8Array(2 ** 21)], 'large.bin'), new File([], 'empty.txt')];
  await new Promise((done) => {
    function dispatch(message) {
      model = after(model, message);
      if (message.type === 'prepared') done();
    }
    attach({ model: () => model, dispatch }, MAIN, files);
  });
  assert.match(model.problem, /large\.bin.*empty\.txt/);
});

test('files can’t be dropped into an archived room, or behind a dialog', () => {
  const model = opened({ me: MEMBER });
  assert.equal(dropRefusal(model), '');
  assert.match(dropRefusal(withChat(model, '#general', { archived: true })), /is archived/);
  assert.match(dropRefusal({ ...model, dialog: { kind: 'picture' } }), /Go back/);
});

test('tables and Markdown have a preview, as other text files do', () => {
  assert.deepEqual(
    ['a.csv', 'README.md', 'a.pdf'].map((name) => hasExcerpt({ name, size: 1 })),
    [true, true, false],
  );
});
