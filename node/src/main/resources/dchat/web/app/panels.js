// @ts-check
/** What stands beside a conversation: people and pinned messages. */

import { hasAccount, kindOf } from '../accounts/directory.js';
import { h } from '../preact.js';
import { faceOf, nameWithAccount } from '../accounts/faces.js';
import { Pages, Remote } from '../page/forms.js';
import { chatOf, isModerator } from '../state/model.js';
import { Everyone } from '../accounts/people.js';
import { hit } from '../search/hit.js';
import { conversationOf } from '../state/conversation.js';
import { api } from '../api/calls.js';

/** @param {{model: import('../state/model.js').Model, actions: any}} props */
export function PeoplePanel({ model, actions }) {
  const { connected, spoke } = model.people;
  const idle = new Set(model.people.idle?.filter((name) => name !== model.me?.name && !spoke.some(({ user, member }) => member && user === name)));
  const here = connected.filter((name) => !idle.has(name));
  const row = (name) => h('li', { key: name }, person(name, true, model, actions));
  const others = spoke.filter(({ user, member }) => !member || !connected.includes(user));
  return h('div', { class: 'people-list' },
    h('h3', null, `Here now, ${here.length + others.length}`),
    h('ul', null,
      here.map(row),
      others.map((one) => h('li', { key: `~${one.user}` }, person(one.user, kindOf(model, one), model, actions)))),
    h('p', { class: 'faint' }, 'People who have used the chat in the last five minutes.'),
    idle.size > 0 && [h('h3', null, `Idle, ${idle.size}`), h('ul', null, [...idle].map(row))],
    isModerator(model)
      ? h(Everyone, { model, actions })
      : model.me?.token && h(Remote, { model, actions, call: api.policy(), show: ({ registration }) => registration !== 'open' && h(Everyone, { model, actions }) }));
}

/** A name that opens the person's dialog. */
function person(name, authorKind, model, actions) {
  const member = hasAccount(authorKind);
  const { me } = model;
  const face = faceOf(model, name, member, actions);
  const label = nameWithAccount(model, name, authorKind);
  return name !== me?.name
    ? h('button', { onClick: () => actions.dialog({ kind: 'person', name, member, authorKind }) }, face, label)
    : h('span', null, face, label, h('small', null, ' you'));
}

/** @param {{model: import('../state/model.js').Model, actions: any}} props */
export function PinsPanel({ model, actions }) {
  const chat = actions.current();
  const pins = (before) => api.messages(chat, { pinned: true, limit: 200, before });
  const only = ({ restricted }) =>
    h('label', { class: 'faint' },
      h('input', { type: 'checkbox', checked: restricted, onChange: () => actions.change(api.setPinning(chat, !restricted), api.pinning(chat)) }),
      ' Only moderators and the room’s owner pin messages');
  return h('div', null,
    h(Pages, {
      key: chat, model, actions, call: pins(), revision: chatOf(model, chat).revision,
      next: ({ prev }) => prev && pins(prev),
      show: ({ messages }) => messages.length
        ? h('ol', null, messages.toReversed().map((line) =>
            h('li', { key: line.index }, hit(line.from ? { ...line, user: line.from, member: true } : line, model, actions))))
        : h('p', { class: 'faint' }, 'Nothing is pinned here.', model.me?.token && ' Point at a message or tap it, and choose More > Pin.'),
    }),
    conversationOf(chat).kind === 'room' && model.me?.token && actions.rules() && h(Remote, { key: `who ${chat}`, model, actions, call: api.pinning(chat), show: only }));
}
