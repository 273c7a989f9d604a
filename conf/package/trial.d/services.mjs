// services.mjs CERTIFICATE KEY CLIENT_SECRET_FILE
// A mock OpenID provider that signs in any user who isn't disabled, and the target of an outgoing webhook.
import { generateKeyPairSync, randomUUID, sign } from 'node:crypto';
import { readFileSync } from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import { json, text } from 'node:stream/consumers';

const [cert, key, secret] = process.argv.slice(2).map((file) => readFileSync(file, 'utf8').trim());
const issuer = 'https://login.example.org';
const { publicKey, privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
const disabled = new Set();
// A grant's id serves as both its code and its refresh token.
const grants = new Map();

function idToken({ user, nonce }) {
  const iat = Math.floor(Date.now() / 1000);
  const profile = { name: user, preferred_username: user, email: `${user}@example.org`, email_verified: true };
  const claims = { iss: issuer, aud: 'dchat', sub: user, iat, exp: iat + 600, nonce, ...profile };
  const body = [{ alg: 'RS256' }, claims]
    .map((part) => Buffer.from(JSON.stringify(part)).toString('base64url'))
    .join('.');
  return `${body}.${sign('sha256', Buffer.from(body), privateKey).toString('base64url')}`;
}

const routes = {
  '/.well-known/openid-configuration': () => ({
    issuer,
    authorization_endpoint: `${issuer}/authorize`,
    token_endpoint: `${issuer}/token`,
    jwks_uri: `${issuer}/keys`,
    response_types_supported: ['code'],
    subject_types_supported: ['public'],
    id_token_signing_alg_values_supported: ['RS256'],
    token_endpoint_auth_methods_supported: ['client_secret_basic'],
  }),
  '/keys': () => ({ keys: [publicKey.export({ format: 'jwk' })] }),
  '/authorize'({ user, nonce }) {
    const code = randomUUID();
    grants.set(code, { user, nonce });
    return { code };
  },
  '/token'(form, headers) {
    if (headers.authorization !== `Basic ${btoa(`dchat:${secret}`)}`) return { error: 'invalid_client' };
    const id = form.code ?? form.refresh_token;
    const grant = grants.get(id);
    if (!grant || disabled.has(grant.user)) return { error: 'invalid_grant' };
    return { token_type: 'Bearer', access_token: randomUUID(), refresh_token: id, id_token: idToken(grant) };
  },
  '/disable'({ user }) {
    disabled.add(user);
    return {};
  },
};

function serve(server, port, answer) {
  server.listen(port).on('request', async (request, response) => {
    const body = await answer(request).catch((error) => ({ error: error.message }));
    response.writeHead(body.error ? 400 : 200, { 'Content-Type': 'application/json' }).end(JSON.stringify(body));
  });
}

serve(https.createServer({ cert, key }), 443, async (request) => {
  const url = new URL(request.url, issuer);
  const parameters = new URLSearchParams((await text(request)) || url.search);
  return routes[url.pathname](Object.fromEntries(parameters), request.headers);
});
serve(http.createServer(), 80, async (request) => ({ text: `done: ${(await json(request)).text}` }));
