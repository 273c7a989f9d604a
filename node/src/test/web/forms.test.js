import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PeoplePicker } from './accounts/people-picker.js';
import { PERSON_DIALOG } from './accounts/people.js';
import { api } from './api/calls.js';
import { Nodes } from './api/nodes.js';
import { requests } from './page/requests.js';
import { MEMBER, after, opened, withLoader, wordsIn } from './sample.js';

/** Returns the model after a dialog has sent a call and got this status. */
async function submitted(dialog, call, status = 200) {
  let model = after(opened({ me: MEMBER }), { type: 'dialog', dialog });
  const nodes = { ask: async () => ({ status, data: { detail: 'No.' } }) };
  const dispatch = (message) => (model = after(model, message));
  await requests(withLoader({ nodes, model: () => model, dispatch })).submit(call);
  return model;
}

test('a form says that it worked, even one that has no sentence of its own', async () => {
  const notice = async (...given) => (await submitted(...given)).notice;
  assert.match(await notice({ kind: 'report' }, api.report('r', {})), /sent to the moderators/);
  assert.match(await notice({ kind: 'status' }, api.clearStatus('me')), /cleared/);
  assert.equal(await notice({ kind: 'invented' }, api.pause()), 'Done.');
  assert.equal(await notice({ kind: 'report' }, api.report('r', {}), 403), '');
});

/** Returns whom a picker passes on if this text is left in its field. */
function picked(text, props = {}) {
  const people = [{ name: 'Eve' }, { name: 'evan' }, { name: 'bob' }, { name: 'old', deactivated: true }];
  people.push({ name: 'c1', displayName: 'Carl Ott' }, { name: 'max' }, { name: 'm2', displayName: 'Max' });
  const model = { ...opened({ me: MEMBER }), data: { [api.people().path]: { people } } };
  let result = 'refused';
  const picker = new PeoplePicker({ model, people: ['bob'], submit: (names) => (result = names), ...props });
  picker.state.text = text;
  picker.finish();
  return result;
}

test('text that is left in a picker counts only if it is the whole name of one person', () => {
  for (const text of ['eve', ' @EVE ']) assert.deepEqual(picked(text), ['bob', 'Eve']);
  assert.deepEqual(picked('carl ott'), ['bob', 'c1']);
  for (const text of ['', ' ', 'Bob']) assert.deepEqual(picked(text), ['bob']);
  for (const text of ['ev', 'eva', 'nobody', 'old', 'max', 'eve evan']) assert.equal(picked(text), 'refused', text);
  assert.equal(picked('eve', { limit: { others: 1 } }), 'refused');
});

test('"Add people" offers only those who are not in the room', () => {
  const people = [{ name: 'eve' }, { name: 'evan' }, { name: 'bob' }];
  function offered(found, text) {
    const data = { [api.people().path]: { people }, [api.members('ops').path]: found };
    const model = { ...opened({ me: MEMBER }), data };
    const { type, props } = PERSON_DIALOG['add-people']({ model, room: 'ops' });
    const picker = new PeoplePicker(props.show ? new type(props).render().props : props);
    return wordsIn(picker.render(picker.props, Object.assign(picker.state, { text })));
  }
  for (const found of [{ members: ['eve'] }, { members: [], joined: ['eve'] }]) {
    assert.match(offered(found, 'ev'), /evan/);
    assert.doesNotMatch(offered(found, 'ev'), /\beve\b/);
    assert.match(offered(found, 'eve'), /a member already/);
  }
  for (const unknown of [undefined, { problem: 'No.' }]) assert.match(offered(unknown, 'ev'), /\beve\b/);
});

test('"No node answers" goes when a node answers, even if the stream never broke', async () => {
  let model = opened({ me: MEMBER });
  const nodes = Object.assign(new Nodes('https://chat.test.example', []), { ask: async () => ({ status: 0 }) });
  const dispatch = (message) => (model = after(model, message));
  const { change } = requests(withLoader({ nodes, model: () => model, dispatch }));
  await change(api.pause());
  await nodes.noted({ status: 0 });
  assert.match(model.problem, /No node answers/);
  await nodes.noted({ status: 200 });
  assert.match(model.problem, /^Connected again\. Your last action may have failed/);
});
