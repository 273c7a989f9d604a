// @ts-check
/** What stands beside a conversation: people, search and pinned messages. */

import { Component, h } from '../preact.js';
import { titleOf } from '../accounts/directory.js';
import { faceOf, nameTag, nameWithAccount } from '../accounts/faces.js';
import { Pages, Remote } from './forms.js';
import { chatOf, isModerator } from '../state/model.js';
import { Everyone } from '../accounts/people.js';
import { clean, dayWords, momentOf, searchStatus, timeOf } from '../messages/text.js';
import { conversationOf, keyIn } from '../state/conversation.js';
import { api } from '../api/calls.js';

/** @param {{model: import('../state/model.js').Model, actions: any}} props */
export function PeoplePanel({ model, actions }) {
  const { connected, spoke } = model.people;
  const others = spoke.filter(({ user, member }) => !member || !connected.includes(user));
  return h('div', { class: 'people-list' },
    h('h3', null, `Here now, ${connected.length + others.length}`),
    h('ul', null,
      connected.map((name) => h('li', { key: name }, person(name, true, model, actions))),
      others.map(({ user, member = false }) => h('li', { key: `~${user}` }, person(user, member, model, actions)))),
    h('p', { class: 'faint' }, 'People who are signed in, and who has written in the last five minutes.'),
    isModerator(model)
      ? h(Everyone, { model, actions })
      : model.me?.token && h(Remote, { model, actions, call: api.policy(), show: ({ registration }) => registration !== 'open' && h(Everyone, { model, actions }) }));
}

/** A name that opens the person's dialog. */
function person(name, member, model, actions) {
  const { me } = model;
  const face = faceOf(model, name, member, actions);
  const label = nameWithAccount(model, name, member);
  return name !== me?.name
    ? h('button', { onClick: () => actions.dialog({ kind: 'person', name, member }) }, face, label)
    : h('span', null, face, label, h('small', null, ' you'));
}

/** @extends {Component<{model: import('../state/model.js').Model, actions: any}>} */
export class SearchPanel extends Component {
  /** @type {any} */ input = null;

  componentDidMount() {
    this.input.value = this.props.model.search.text;
    if (!this.props.model.search.found) this.input.focus();
  }

  /** Shows what was searched for elsewhere. Between searches, the input belongs to the reader. */
  componentDidUpdate(old) {
    const { text } = this.props.model.search;
    if (text !== old.model.search.text) this.input.value = text;
  }

  submit(event) {
    event.preventDefault();
    this.props.actions.dispatch({ type: 'search', text: this.input.value.trim() });
  }

  /** @param {{model: import('../state/model.js').Model, actions: any}} props */
  render({ model, actions }) {
    const { text, found, more, busy } = model.search;
    return h('div', { class: 'search-page' },
      h('form', { role: 'search', onSubmit: (event) => this.submit(event) },
        h('input', { type: 'search', 'aria-label': 'Search all messages', placeholder: 'Search all messages',
          ref: (input) => (this.input = input) })),
      h('p', { role: 'status', class: 'faint' }, searchStatus(model.search, model.now)),
      h('ol', null, (found ?? []).map((line) => h('li', { key: line.index }, hit(line, model, actions)))),
      more && !busy && h('button', { onClick: () => actions.dispatch({ type: 'search', text, more }) }, 'Show older results'));
  }
}

function hit(line, model, actions) {
  const { me, now } = model;
  const chat = conversationOf(keyIn(line, me?.name));
  return h('button', { class: 'hit', onClick: () => actions.jump(line) },
    h('span', { class: 'place' },
      nameTag(model, line.user, Boolean(line.member)), ' in ', h('bdi', null, titleOf(model, chat)),
      h('time', { dateTime: line.at, title: momentOf(line.at) }, `${dayWords(line.at, now)}, ${timeOf(line.at)}`)),
    h('span', { class: 'what', dir: 'auto' }, clean(line.text).replace(/```[\w+#-]*\n?/g, '').slice(0, 300)));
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
        : h('p', { class: 'faint' }, 'Nothing is pinned here.', model.me?.token && ' To pin a message, choose it and press P.'),
    }),
    conversationOf(chat).kind === 'room' && model.me?.token && actions.rules() && h(Remote, { key: `who ${chat}`, model, actions, call: api.pinning(chat), show: only }));
}
