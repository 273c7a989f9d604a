// @ts-check
/**
 * The settings of the whole chat.
 *
 * @import { Props } from './parts.js'
 * @import { Words } from './setting.js'
 */

import { adminApi } from '../api/admin-calls.js';
import { api } from '../api/calls.js';
import { folded, link, loaded, note, section } from './parts.js';
import { checkPolicy } from './policy-questions.js';
import { POLICY_WORDS, keysWithoutWords } from './policy-words.js';
import { setting } from './setting.js';

/** Leaves out the keys that the policy lacks. @param {Props} props @param {any} policy @param {Record<string, Words>} words */
export const policySettings = (props, policy, words) =>
  Object.keys(words)
    .filter((key) => key in policy)
    .map((key) =>
      setting(props, {
        ...words[key],
        value: String(policy[key]),
        call: (value) => adminApi.changePolicy(key, value),
        check: (send, value) => checkPolicy(send, key, value),
      }),
    );

/** @param {Props} props */
export const Policy = (props) =>
  loaded(props, api.policy(), (policy) => {
    const unknown = Object.fromEntries(keysWithoutWords(policy).map((key) => [key, { label: key }]));
    const others = [link('sign-in', 'Sign-in'), ', ', link('files', 'Files'), ' and ', link('retention', 'Retention')];
    return [
      note('These rules apply to the whole chat. The others are under ', others, '.'),
      section('Rooms', policySettings(props, policy, POLICY_WORDS.rooms)),
      'push' in policy && section('Notifications', policySettings(props, policy, POLICY_WORDS.notifications)),
      folded('Limits for public servers', policySettings(props, policy, { ...POLICY_WORDS.limits, ...unknown })),
    ];
  });
