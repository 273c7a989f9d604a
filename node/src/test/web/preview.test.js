import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { notification } from './notifications/levels.js';
import { line, opened } from './sample.js';

const { cases } = JSON.parse(readFileSync(`${process.env.EXAMPLES}/previews.json`, 'utf8'));

for (const { text, mentions, cause, shown = text } of cases) {
  test(`the notification of ${JSON.stringify(text)} shows what concerns its reader`, () => {
    const model = opened({ me: { name: 'Bob', token: 't' } });
    const [notify] = notification(model, model.chats['#general'], line(3, { text, mentions, cause }), true);
    assert.equal(notify.text, shown);
  });
}
