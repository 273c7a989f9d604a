// @ts-check
/**
 * The keys of the policy in plain words, in the order in which the pages show them.
 *
 * @import { Words } from './setting.js'
 */

export const DAYS = { name: 'days', suffix: 'd', first: 365, choice: 'for' };

/** @satisfies {Record<string, Record<string, Words>>} */
export const POLICY_WORDS = {
  entry: {
    registration: {
      label: 'Who can create an account',
      choices: { invite: 'people with an invitation', open: 'anyone who reaches the chat', closed: 'nobody' },
    },
    guests: {
      label: 'Guests',
      hint: 'People without an account, in public rooms.',
      choices: { deny: 'have no access', 'read-only': 'can read', allow: 'can read and write' },
    },
    passwords: {
      label: 'Who can sign in with a password',
      hint: 'Owners always can, so that they can get in while the single sign-on provider is down.',
      choices: { everybody: 'everybody', owners: 'only owners' },
    },
    'limited.passwords': {
      label: 'External people can use a password',
      hint: 'Choose “always” for customers who have no account with your single sign-on provider.',
      choices: { 'as-members': 'if members can', allow: 'always' },
    },
    'two-factor': {
      label: 'Who needs two-factor authentication',
      hint: 'They set it up the next time they sign in with a password. Sessions, bots and single sign-on aren’t affected.',
      choices: { optional: 'nobody; it is optional', owners: 'owners', everybody: 'everybody' },
    },
  },
  sso: {
    'sso.name': { label: 'Name of the provider', hint: 'People see it on the button for signing in.' },
    'sso.admit-domains': {
      label: 'E-mail domains that get an account',
      hint: 'Separate several with commas. The provider must have verified the address.',
      empty: 'none',
      example: 'none, or example.org',
    },
    'sso.admit-groups': {
      label: 'Provider’s groups that get an account',
      hint: 'Everybody else needs an invitation.',
      empty: 'none',
      example: 'none, or staff',
    },
    'sso.passwords': {
      label: 'Members can set a password for outages',
      hint: 'It lets them in while the provider is down, but bypasses the provider’s second factor.',
      choices: { deny: 'no', allow: 'yes' },
    },
    'sso.email': { label: 'Verified addresses get e-mail notifications', choices: { use: 'yes', ignore: 'no' } },
    'sso.owners': { label: 'Provider’s groups that are owners', empty: 'none', example: 'none, or chat-admins' },
    'sso.moderators': { label: 'Provider’s groups that are moderators', empty: 'none', example: 'none, or helpdesk' },
    'sso.groups': {
      label: 'Groups that the provider fills',
      hint: 'With oncall=sre, the provider’s group sre fills @oncall.',
      empty: 'none',
      example: 'none, or oncall=sre',
    },
  },
  tokens: {
    'sso.groups-claim': { label: 'Claim with the groups', hint: 'Use dots for a nested claim.' },
    'sso.scopes': {
      label: 'Additional scopes',
      hint: 'Some providers send groups only for a scope.',
      empty: 'none',
      example: 'none, or groups',
    },
    sessions: { label: 'Devices per account', choices: { many: 'several', one: 'one at a time' } },
  },
  rooms: {
    'rooms.create': {
      label: 'Who can create rooms',
      choices: { guests: 'everybody who can write', members: 'people with an account', moderators: 'moderators' },
    },
    'limited.add': {
      label: 'Who can add and remove external people',
      hint: 'They can read the earlier messages of a room that they are added to.',
      choices: { moderators: 'moderators and the room’s owner', members: 'all full members' },
    },
    'new-rooms': {
      label: 'A new public room appears',
      hint: 'You can change this later for each room.',
      choices: { everybody: 'in everybody’s list', directory: 'in the directory, to join' },
    },
  },
  notifications: {
    push: {
      label: 'Push notifications show',
      hint: 'They reach phones and computers while the chat is closed there.',
      choices: { texts: 'the message', names: 'only who wrote where', off: 'nothing: they are off' },
    },
  },
  limits: {
    'rooms.max': { label: 'Rooms in the whole chat', unit: { name: 'at most', first: 1000 } },
    'rooms.max-per-person': {
      label: 'Rooms per person',
      hint: 'Moderators can exceed both limits.',
      unit: { name: 'at most', first: 50 },
    },
  },
  files: {
    'files.from': {
      label: 'Who can send files',
      choices: { members: 'people with an account', moderators: 'moderators', nobody: 'nobody' },
    },
    'files.max-mib': { label: 'Largest file', unit: { name: 'MiB', first: 25 } },
    'files.mib-per-day': {
      label: 'Per person and day',
      hint: 'Deleted files count.',
      unit: { name: 'MiB', first: 500 },
    },
    'files.total-mib': {
      label: 'All files together',
      hint: 'Every node stores all files. With PostgreSQL, always set a limit.',
      choices: { unlimited: 'as much as fits' },
      unit: { name: 'MiB', first: 10_240, choice: 'at most' },
    },
  },
  retention: {
    retention: {
      label: 'Keep messages',
      hint: 'In rooms and direct messages. A room can have its own retention.',
      choices: { forever: 'for ever' },
      unit: DAYS,
    },
    'files.keep': {
      label: 'Keep files',
      hint: 'Their messages stay.',
      choices: { forever: 'as long as their messages' },
      unit: DAYS,
    },
    'rooms.keep-deleted': { label: 'Keep deleted rooms', hint: 'Until then, they can be restored.', unit: DAYS },
  },
};

/** Returns the keys that only a later version of the nodes knows. @param {Record<string, unknown>} policy */
export const keysWithoutWords = (policy) =>
  Object.keys(policy).filter((key) => !Object.values(POLICY_WORDS).some((group) => key in group));
