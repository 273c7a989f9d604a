import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Room } from './admin/room.js';
import { adminApi } from './api/admin-calls.js';
import { api } from './api/calls.js';
import { MEMBER, opened } from './sample.js';

/** Returns the buttons below a part of the page. */
function buttonsIn(node) {
  if (Array.isArray(node)) return node.flatMap(buttonsIn);
  if (!node?.type) return [];
  const { type, props } = node;
  if (type === 'button') return [props];
  if (props.call?.path)
    return props.model.data[props.call.path] ? buttonsIn(props.show(props.model.data[props.call.path])) : [];
  return buttonsIn(props.show ? props.show({ run: (work) => work((call) => call) }) : props.children);
}

/** Returns what each Undo button sets. */
function undoing(former, general) {
  const data = {
    [api.me().path]: { name: 'ann', role: 'owner' },
    [api.policy().path]: { retention: general },
    [api.room('ops').path]: { name: 'ops', retention: '1d' },
    [adminApi.retentionPreview('ops').path]: { erasures: [{ setting: 'retention', former, begins: 0, messages: 3 }] },
  };
  return buttonsIn(Room({ model: { ...opened({ me: MEMBER }), data }, actions: {}, name: 'ops' }))
    .filter(({ children }) => /^Undo/.test(children))
    .map(({ children, onClick }) => [children, onClick({}).body.retention]);
}

test('Undo doesn’t guess whether a room has followed the chat’s retention', () => {
  assert.deepEqual(undoing('30d', 'forever'), [['Undo', '30d']]);
  assert.deepEqual(undoing('forever', 'forever'), [
    ['Undo: as long as other rooms', 'policy'],
    ['Undo: for ever', 'forever'],
  ]);
});
