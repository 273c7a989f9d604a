// @ts-check
/** Dialogs for a conversation's level of notifications, and for pausing all of them. */

import { titleOf } from '../accounts/directory.js';
import { momentOf } from '../messages/text.js';
import { choice, form } from '../page/forms.js';
import { OnCallNote } from '../paging/views.js';
import { h } from '../preact.js';
import { chatOf, levelOf } from '../state/model.js';
import { EmailDialog } from './email.js';
import { LEVELS, isPaused, pauseEnd } from './levels.js';
import { HOME_SCREEN, chosen, needsHomeScreen } from './push.js';
import { PushCheck } from './push-check-view.js';
import { QuietDialog } from './quiet-dialog.js';
import { setSound, wantsSound } from './sound.js';
/** @import { Actions } from '../app/actions.js' */

/** @typedef {{model: import('../state/model.js').Model, actions: Actions, chat: import('../state/conversation.js').Key}} Props */

const PAUSES = [
  ['30m', 'for 30 minutes'],
  ['1h', 'for 1 hour'],
  ['4h', 'for 4 hours'],
  ['9:00', 'until 9:00 in the morning'],
  ['3d', 'for 3 days'],
  ['1w', 'for 1 week'],
];

/** @param {Props} props */
function Levels({ model, actions, chat }) {
  const present = levelOf(model, chatOf(model, chat));
  const option = (/** @type {string[]} */ [level, label, effect]) =>
    h(
      'label',
      { key: level },
      h('input', {
        type: 'radio',
        name: 'level',
        checked: level === present,
        onChange: () => actions.dispatch({ type: 'level', chat, level }),
      }),
      h('span', null, label, h('small', null, effect)),
    );
  return [
    h('h2', { id: 'levels' }, 'Notifications of ', h('bdi', { translate: false }, titleOf(model, chatOf(model, chat)))),
    h('div', { class: 'levels', role: 'radiogroup', 'aria-labelledby': 'levels' }, LEVELS.map(option)),
    h('p', { class: 'faint' }, 'This applies to all your devices.'),
    h(NotificationChoice, { model, actions }),
    h('p', { class: 'buttons' }, h('button', { class: 'main', onClick: () => actions.dialog(null) }, 'Done')),
  ];
}

/** @param {Props} props */
function Pause({ model, actions }) {
  /** @param {string} until */
  function pause(until) {
    actions.dialog(null);
    actions.dispatch({ type: 'pause', until });
  }
  const submit = (/** @type {{duration: string}} */ { duration }) => pause(pauseEnd(duration, Date.now()));
  return form(
    { title: 'Pause notifications', done: 'Pause', submit },
    isPaused(model) &&
      h(
        'p',
        null,
        `Paused until ${momentOf(model.pausedUntil)}. `,
        h('button', { type: 'button', onClick: () => pause('') }, 'Resume now'),
      ),
    choice('How long?', 'duration', PAUSES, '1h'),
    h('p', { class: 'faint' }, 'Nothing notifies you on any device. Badges and Activity still update.'),
    h(OnCallNote, { model }),
  );
}

function SoundChoice() {
  const onChange = (/** @type {any} */ { target }) => setSound(target.checked);
  const box = h('input', { type: 'checkbox', defaultChecked: wantsSound(), onChange });
  return h('label', { class: 'check' }, box, 'Play a sound on this device');
}

export const NOTIFICATION_DIALOGS = {
  email: EmailDialog,
  levels: Levels,
  pause: Pause,
  quiet: (/** @type {Props} */ props) => h(QuietDialog, props),
};

/** Lets the reader turn notifications on and off, and pause them. @param {{model: import('../state/model.js').Model, actions: Actions}} props */
export const NotificationChoice = ({ model, actions }) => [
  h(DeviceChoice, { model, actions }),
  h(OnCallNote, { model }),
  model.me?.token && h(PushCheck, { key: model.dialog?.switchedAt, model, actions }),
  h(SoundChoice, null),
  model.personal &&
    h(
      'p',
      { class: 'buttons' },
      h('button', { onClick: () => actions.dialog({ kind: 'pause' }) }, 'Pause notifications …'),
      h('button', { onClick: () => actions.dialog({ kind: 'quiet' }) }, 'Quiet hours …'),
    ),
];

/** @param {{model: import('../state/model.js').Model, actions: Actions}} props */
function DeviceChoice({ model, actions }) {
  if (!isSecureContext) return h('p', { class: 'faint' }, 'Browsers allow notifications only over HTTPS.');
  if (!('Notification' in window)) return needsHomeScreen() && h('p', { class: 'faint' }, HOME_SCREEN);
  const { permission } = Notification;
  if (permission === 'denied')
    return h(
      'p',
      { class: 'faint' },
      'This browser blocks notifications from the chat. You can allow them in its settings for this site.',
    );
  const { who, off, sent } = chosen();
  const on = permission === 'granted' && !off && (!model.me?.token || who === model.me.name);
  return on
    ? h(
        'p',
        null,
        `This device notifies you of mentions and direct messages${sent ? '' : ', but only while the chat is open'}. `,
        h('button', { onClick: actions.notifyNoMore }, 'Turn off'),
      )
    : [
        h('p', null, h('button', { onClick: actions.notifyMe }, 'Notify me on this device')),
        h(
          'p',
          { class: 'faint' },
          model.me?.token
            ? 'Of mentions and direct messages, even while the chat is closed.'
            : 'Of mentions, while the chat is open.',
        ),
      ];
}
