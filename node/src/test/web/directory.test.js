import test from 'node:test';
import assert from 'node:assert/strict';
import { PEOPLE, accountFor, accountsLike, isCalled, shownName } from './accounts/directory.js';
import { opened } from './sample.js';

const people = [
  { name: 'carl.mueller', displayName: 'Carl Müller' },
  { name: 'anna2', displayName: 'Anna Schmidt', mistakable: true },
  { name: 'bob', picture: 'f1' },
];
const model = { ...opened(), data: { [PEOPLE]: { people } } };

test('people are shown with their display name, and with the account if others have the same name', () => {
  assert.deepEqual(
    ['carl.mueller', 'anna2', 'bob', 'eve'].map((name) => shownName(model, name)),
    ['Carl Müller', 'Anna Schmidt @anna2', 'bob', 'eve']);
  assert.equal(shownName(model, 'bob', false), '~bob');
});

test('any word of a name finds its account, with and without accents', () => {
  assert.deepEqual(['mull', 'MÜL', 'carl', 'carl m', 'carl.', 'ann', 'xyz'].map((begun) => accountsLike(model, begun)),
    [['carl.mueller'], ['carl.mueller'], ['carl.mueller'], ['carl.mueller'], ['carl.mueller'], ['anna2'], []]);
  assert.ok(isCalled(model, 'someone-else', 'some'));
});

test('a real name gets an account that people would expect', () => {
  assert.deepEqual(
    ['Carl Müller', 'bob', 'Zoë O’Neill-Smith', 'José García (Sales)', 'Łukasz Øster', 'Пётр Чайковский', 'Нина Йова', '山田 太郎', ' . '].map(accountFor),
    ['carl.mueller', 'bob', 'zoe.oneill-smith', 'jose.garcia.sales', 'lukasz.oester', 'petr.chaykovskiy', 'nina.yova', '', '']);
  assert.match(accountFor('Maximiliane von und zu Guttenberg-Hohenlohe'), /^[a-z0-9_.-]{1,32}$/);
});
