/** What the person at the page does. */

import { ActivityPanel } from '../activity/activity-panel.js';
import { api } from '../api/calls.js';
import { draftOf } from '../composer/writing.js';
import { keyIn } from '../state/conversation.js';
import { MAIN } from '../state/panes.js';
import { READER } from './node.js';

/** Does one random thing on a page, and tells the referee what that permits. */
export function act(page, dice, referee) {
  const { model } = page;
  const view = dice.pick(page.views());
  const { chat, pane, screen, tell } = view;
  const line = dice.pick((screen.lines ?? []).filter(({ deleted }) => !deleted));
  const stamp = () => ({ id: referee.newId(), at: new Date(Date.now()).toISOString(), chat: chat.key });
  const open = (key) => page.dispatch({ type: 'open', chat: key });

  function type() {
    if (!model.chats[chat.key] || chat.gone) return;
    const { text } = draftOf(model, chat.key, pane.id);
    tell({ type: 'draft', chat: chat.key, text: `${text} ${referee.typed(chat, model.cursor)}`.trim() });
  }

  function send() {
    if (dice.chance(0.7)) type();
    const { text } = draftOf(page.model, chat.key, pane.id);
    if (text) tell({ type: 'send', text, who: READER, ...stamp() });
  }

  async function openActivity() {
    const { ok, data } = await page.requests.ask(api.activity({ unread: true }));
    const item = ok && dice.pick(data.items);
    if (!item) return;
    referee.clicked(item);
    const jump = (to, thread) => page.dispatch({ type: 'open', chat: keyIn(to, READER), line: to, thread });
    const actions = { open, jump, readItem: (index) => page.requests.change(api.readActivity(index)) };
    ActivityPanel({ model: page.model, actions }).props.row(item).props.onClick();
  }

  function markRead() {
    if (model.started) referee.dismissed(chat, model.cursor);
    tell({ type: 'mark-read', chat: chat.key });
  }

  function switchWindows() {
    page.isVisible = !page.isVisible;
    if (page.isVisible) for (const one of page.views()) if (!one.chat.copied) one.screen.lines?.forEach(page.onShown);
    page.dispatch({ type: 'visible', visible: page.isVisible });
  }

  if (!page.isVisible) return dice.chance(0.5) && switchWindows();
  return dice.weighted([
    [6, () => open(dice.pick(Object.keys(model.chats)))],
    [5, () => page.scroll(view, dice.pick([-4, -2, 2, 4, 4]))],
    [2, () => page.scroll(view, dice.pick([-100, 100]))],
    [2, () => tell({ type: 'latest' })],
    [1, () => tell({ type: 'first-unread' })],
    [3, () => line && page.dispatch({ type: 'thread', thread: line.thread ?? line.id })],
    [1, () => page.dispatch({ type: 'thread' })],
    [2, () => void openActivity()],
    [2, type],
    [4, send],
    [1, () => line && !chat.gone && tell({ type: 'react', line, emoji: '👍', ...stamp() })],
    [0.5, () => pane.id === MAIN && model.chats[chat.key] && markRead()],
    [1, switchWindows],
  ])();
}
