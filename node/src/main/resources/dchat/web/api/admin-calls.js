// @ts-check
/**
 * The calls that only the administration makes.
 *
 * @import { Call } from './calls.js'
 */

import { get, patch, post, put, remove } from './calls.js';
import { path, query } from './paths.js';

/** @satisfies {Record<string, (...values: any[]) => Call>} */
export const adminApi = {
  setRole: (name, role) => put(path`/v1/accounts/${name}/role`, { role }),
  setDisplayName: (name, displayName) => put(path`/v1/accounts/${name}/display-name`, { displayName }),
  setDeactivated: (name, on) => (on ? put : remove)(path`/v1/accounts/${name}/deactivation`),
  limitOf: (name) => get(path`/v1/accounts/${name}/limited`),
  limit: (name, rooms) => put(path`/v1/accounts/${name}/limited`, { rooms }),
  liftLimit: (name) => remove(path`/v1/accounts/${name}/limited`),
  removeTwoFactor: (name) => remove(path`/v1/accounts/${name}/totp`),
  holdings: (name) => get(path`/v1/accounts/${name}/holdings`),
  endSession: (name, id) => remove(path`/v1/accounts/${name}/sessions/${id}`),
  resetPassword: (name) => post(path`/v1/accounts/${name}/reset`),
  exportOf: (name) => get(path`/v1/accounts/${name}/export`),
  erasure: (name) => get(path`/v1/accounts/${name}/erasure`),
  deleteAccount: (name, messages) => remove(path`/v1/accounts/${name}` + query({ messages })),
  sso: () => get('/v1/sso'),
  ssoLinks: () => get('/v1/sso/links'),
  unlink: (name) => remove(path`/v1/sso/links/${name}`),

  invitations: (before = undefined) => get(`/v1/invitations${query({ limit: 20, before })}`),
  invite: (uses, expires, limit = {}) => post('/v1/invitations', { uses, expires, ...limit }),
  revokeInvitation: (code) => remove(path`/v1/invitations/${code}`),
  revokeInvitations: () => remove('/v1/invitations'),

  addHook: (hook) => post('/v1/hooks', hook),
  renewHook: (name, token) => post(path`/v1/hooks/${name}`, { token }),
  changeHook: (name, change) => patch(path`/v1/hooks/${name}`, change),
  removeHook: (name) => remove(path`/v1/hooks/${name}`),
  addBot: (name, token) => post('/v1/bots', { name, token }),
  renewBot: (name, token) => post(path`/v1/bots/${name}`, { token }),

  changePolicy: (setting, value) => patch('/v1/policy', { [setting]: value }),
  policyPreview: (settings = {}) => get(`/v1/policy/preview${query(settings)}`),
  retentionPreview: (room, retention) => get(path`/v1/rooms/${room}/preview` + query({ retention })),
  clock: () => get('/v1/clock'),
  confirmTime: (time) => post('/v1/clock/confirm', { time }),
  fileUsage: () => get('/v1/files'),

  health: () => get('/v1/cluster/health'),
  reports: () => get('/v1/reports'),
  closeReport: (id) => remove(path`/v1/reports/${id}`),
  audit: (before = undefined) => get(`/v1/audit${query({ limit: 200, before })}`),
};
