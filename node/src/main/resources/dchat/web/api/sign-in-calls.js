// @ts-check
/** The calls for single sign-on, second factors and codes. */

import { path } from './paths.js';

/** @param {string} method @param {string} to @param {unknown} [body] @returns {import('./calls.js').Call} */
const call = (method, to, body) => ({ method, path: to, body });

/** @satisfies {Record<string, (...values: any[]) => import('./calls.js').Call>} */
export const signInApi = {
  provider: () => call('GET', '/v1/sso'),
  beginSignIn: (request) => call('POST', '/v1/sso/authorization', request),
  finishSignIn: (answer) => call('POST', '/v1/sso/session', answer),
  link: () => call('GET', '/v1/accounts/me/sso'),
  beginLink: (request) => call('POST', '/v1/accounts/me/sso/authorization', request),
  finishLink: (answer) => call('POST', '/v1/accounts/me/sso', answer),
  twoFactor: () => call('GET', '/v1/accounts/me/totp'),
  beginTwoFactor: (proof) => call('POST', '/v1/accounts/me/totp', proof),
  confirmTwoFactor: (code) => call('PUT', '/v1/accounts/me/totp', { code }),
  renewRecoveryCodes: (proof) => call('POST', '/v1/accounts/me/totp/recovery-codes', proof),
  endTwoFactor: (proof) => call('POST', '/v1/accounts/me/totp/removal', proof),
  newCode: (device) => call('POST', '/v1/device-codes', { device }),
  pollCode: (deviceCode, device) => call('POST', '/v1/session/device', { deviceCode, device }),
  waitingDevice: (code) => call('GET', path`/v1/device-codes/${code}`),
  approve: (code, takeover) => call('PUT', path`/v1/device-codes/${code}/approval`, { takeover }),
};
