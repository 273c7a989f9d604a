// @ts-check
/**
 * The administration: its menu, and the page that the URL names.
 *
 * @import { Actions } from '../app/actions.js'
 * @import { Props, Secret } from './parts.js'
 * @typedef {{model: import('../state/model.js').Model, actions: Actions}} Outer
 * @typedef {{title: string, page: any, one?: any, owners?: boolean, folded?: boolean}} Place
 *     one: the page of one item; owners: moderators don't see it; folded: few companies need it
 */

import { Component, h } from '../preact.js';
import { Groups } from '../moderation/groups.js';
import { coverOf } from '../page/covers.js';
import { Dialog } from '../page/dialog-frame.js';
import { badge, icon } from '../page/icons.js';
import { decoded } from '../page/route.js';
import { Trouble } from '../page/trouble.js';
import { calls, isModerator, roleOf } from '../state/model.js';
import { AuditLog } from './audit.js';
import { BAN_DIALOGS, Bans } from './bans.js';
import { BOT_DIALOGS, Bots } from './bots.js';
import { Files } from './files.js';
import { Health } from './health.js';
import { INVITATION_DIALOGS, Invitations } from './invitations.js';
import { LIMIT_DIALOGS } from './limits.js';
import { Overview } from './overview.js';
import { isOwner, link, note } from './parts.js';
import { People } from './people.js';
import { PERSON_DIALOGS, Person } from './person.js';
import { Policy } from './policy.js';
import { POSTER_DIALOGS } from './posters.js';
import { Reports } from './reports.js';
import { Retention } from './retention.js';
import { Room } from './room.js';
import { Rooms } from './rooms.js';
import { SecretCard } from './secrets.js';
import { SignIn } from './sign-in.js';
import { REFRESH_MILLIS, WEBHOOK_DIALOGS, Webhooks } from './webhooks.js';

/** @param {Props} props */
const GroupsPage = (props) => [
  note('A mention of a group notifies its members. It doesn’t grant access.'),
  h(Groups, props),
];

/** @type {Record<string, Place>} */
const PLACES = {
  '': { title: 'Overview', page: Overview },
  health: { title: 'Health', page: Health, owners: true },
  people: { title: 'People', page: People, one: Person },
  invitations: { title: 'Invitations', page: Invitations },
  groups: { title: 'Groups', page: GroupsPage },
  rooms: { title: 'Rooms', page: Rooms, one: Room },
  webhooks: { title: 'Webhooks', page: Webhooks },
  bots: { title: 'Bots', page: Bots, owners: true },
  'sign-in': { title: 'Sign-in', page: SignIn, owners: true },
  policy: { title: 'Policy', page: Policy, owners: true },
  files: { title: 'Files', page: Files },
  retention: { title: 'Retention', page: Retention, owners: true },
  audit: { title: 'Audit log', page: AuditLog },
  reports: { title: 'Reports', page: Reports, folded: true },
  bans: { title: 'Bans and mutes', page: Bans, folded: true },
};

/** @type {Record<string, (props: any) => any>} */
const DIALOGS = {
  ...PERSON_DIALOGS,
  ...POSTER_DIALOGS,
  ...WEBHOOK_DIALOGS,
  ...BOT_DIALOGS,
  ...BAN_DIALOGS,
  ...LIMIT_DIALOGS,
  ...INVITATION_DIALOGS,
};

/**
 * Returns the parts of the model that a page may show. An arriving message changes none of them.
 *
 * @param {Props} props
 */
const inputsOf = ({ model, revision }) => [
  revision,
  model.data,
  model.me,
  model.link.phase,
  !model.personal,
  Math.floor(model.now / REFRESH_MILLIS),
];

/** Draws a page again only when it may have changed. @extends {Component<Props & {page: any, name: string}>} */
class Sheet extends Component {
  /** @param {Props} next */
  shouldComponentUpdate(next) {
    return inputsOf(next).some((input, at) => input !== inputsOf(this.props)[at]);
  }

  render() {
    return h(this.props.page, this.props);
  }
}

/** @extends {Component<Outer, {revision: number, secret: Secret | null}>} */
export class Admin extends Component {
  /** @type {{revision: number, secret: Secret | null}} */ state = { revision: 0, secret: null };
  /** @type {HTMLElement | null} */ title = null;

  /** Makes every part on the screen read again what it shows. */
  refresh = () => this.setState(({ revision }) => ({ revision: revision + 1 }));

  reveal = (/** @type {Secret | null} */ secret) => this.setState({ secret });

  componentDidMount() {
    if (!this.props.model.dialog) this.title?.focus();
  }

  /** @param {Outer} old */
  componentDidUpdate({ model: before }) {
    const { model } = this.props;
    if (before.admin !== model.admin) {
      this.reveal(null);
      this.title?.focus();
    }
    const isBack = (model.link.phase === 'live' && before.link.phase !== 'live') || (model.visible && !before.visible);
    const hasClosedDialog = before.dialog && before.dialog.kind !== model.dialog?.kind;
    if (isBack || hasClosedDialog || before.reportsAt !== model.reportsAt || before.rechecks !== model.rechecks)
      this.refresh();
  }

  render() {
    const { model } = this.props;
    const { revision, secret } = this.state;
    const actions = { ...this.props.actions, refresh: this.refresh, reveal: this.reveal };
    const [, key = '', item] = (model.admin ?? '').split('/');
    const place = Object.hasOwn(PLACES, key) ? PLACES[key] : undefined;
    const name = item && place?.one ? decoded(item) : '';
    /** @type {Props} */ const props = { model, actions, revision };
    const dialog = model.dialog && DIALOGS[model.dialog.kind];
    const ref = (/** @type {HTMLElement | null} */ title) => void (this.title = title);
    return h(
      'main',
      { class: 'admin', inert: Boolean(coverOf(model)) },
      h(Top, props),
      h(Trouble, props),
      h(
        'div',
        { class: 'columns' },
        isModerator(model) && h(Menu, { ...props, current: key }),
        h(
          'div',
          { class: 'sheet', key: model.admin },
          h(
            'h2',
            { tabIndex: -1, ref },
            name
              ? [link(key, place?.title), ' / ', h('bdi', { translate: false }, name)]
              : (place?.title ?? 'No such page'),
          ),
          secret && h(SecretCard, { key: secret.values[0].value, secret, close: () => this.reveal(null) }),
          refusal(props, place) || (place && h(Sheet, { ...props, name, page: name ? place.one : place.page })),
        ),
      ),
      dialog &&
        h(
          Dialog,
          { key: model.dialog?.kind, actions, problem: model.problem },
          h(dialog, { ...model.dialog, ...props }),
        ),
    );
  }
}

/** Returns what the reader sees instead of a page, or nothing. @param {Props} props @param {Place} [place] */
function refusal({ model, actions }, place) {
  if (!model.me?.token) {
    const signIn = h('button', { class: 'main', onClick: () => actions.dialog({ kind: 'sign-in' }) }, 'Sign in');
    return [h('p', null, 'This page is for the owners and moderators of the chat.'), h('p', null, signIn)];
  }
  if (!roleOf(model)) return h('p', { class: 'faint' }, 'One moment …');
  if (place?.owners && !isOwner(model)) return h('p', null, 'Only owners can use this page.');
  return !isModerator(model) && h('p', null, 'Only owners and moderators can use this page.');
}

/** @param {Props} props */
const Top = ({ model, actions }) =>
  h(
    'header',
    { class: 'top' },
    h(
      'button',
      { class: 'quiet menu', 'aria-label': 'Conversations', onClick: () => actions.set({ drawer: true }) },
      icon('menu'),
      badge(calls(model)),
    ),
    h('h1', null, icon('manage'), 'Administration'),
    h('button', { class: 'back', onClick: () => actions.set({ admin: null }) }, 'Back to the chat'),
  );

/** On a phone, the menu is one line that scrolls. @param {HTMLElement | null} entry */
const scrollToEntry = (entry) => entry?.scrollIntoView({ block: 'nearest', inline: 'center' });

/** @param {Props & {current: string}} props */
function Menu({ model, current }) {
  const entry = (/** @type {[string, Place]} */ [key, { title }]) =>
    link(key, title, key === current ? { key, 'aria-current': 'page', ref: scrollToEntry } : { key });
  const allowed = Object.entries(PLACES).filter(([, { owners }]) => !owners || isOwner(model));
  const folded = allowed.filter(([, place]) => place.folded);
  // Moderators come for these pages.
  const open = !isOwner(model) || model.narrow || folded.some(([key]) => key === current);
  return h(
    'div',
    { class: 'places', role: 'navigation', 'aria-label': 'Administration' },
    allowed.filter(([, place]) => !place.folded).map(entry),
    h('details', { open }, h('summary', null, 'Moderation'), h('div', null, folded.map(entry))),
  );
}
