// The OpenID Connect provider `oidc-provider`, where anybody logs in with any password: issuer.mjs URL PEM-FILE GROUP...
import { generateKeyPairSync } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:https';
import process from 'node:process';
import { URL } from 'node:url';
import Provider from 'oidc-provider';

const [issuer = '', pemFile = '', ...groups] = process.argv.slice(2);
const pem = readFileSync(pemFile);
const { hostname, port } = new URL(issuer);
const provider = new Provider(issuer, {
  clients: [{ client_id: 'lab', token_endpoint_auth_method: 'none', redirect_uris: [`${issuer}/done`] }],
  jwks: { keys: [generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ format: 'jwk' })] },
  claims: { openid: ['sub', 'preferred_username', 'groups'] },
  conformIdTokenClaims: false,
  findAccount: (_, sub) => ({ accountId: sub, claims: () => ({ sub, preferred_username: sub, groups }) }),
});

createServer({ cert: pem, key: pem }, provider.callback()).listen(Number(port), hostname, () =>
  process.stdout.write('listening\n'),
);
