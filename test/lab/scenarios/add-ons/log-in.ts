import { createHash, randomBytes } from 'node:crypto';
import { z } from 'zod';

/** Runs curl with a cookie jar and the provider's CA, and returns what it prints. */
export type Curl = (...args: readonly string[]) => Promise<string>;

/** Logs in at issuer.mjs as a browser would, by the authorization code flow with PKCE. @returns the ID token */
export async function logIn(curl: Curl, issuer: string, name: string): Promise<string> {
  const verifier = randomBytes(32).toString('base64url');
  const client = { client_id: 'lab', redirect_uri: `${issuer}/done` };
  const form = (fields: Readonly<Record<string, string>>) => ['--data', new URLSearchParams(fields).toString()];
  const browse = (...args: readonly string[]) => curl('-L', '-o', '/dev/null', '-w', '%{url_effective}', ...args);
  const challenge = { code_challenge: createHash('sha256').update(verifier).digest('base64url'), code_challenge_method: 'S256' };
  const loginPage = await browse(
    '-G',
    ...form({ ...client, ...challenge, response_type: 'code', scope: 'openid' }),
    `${issuer}/auth`,
  );
  const consentPage = await browse(...form({ prompt: 'login', login: name, password: 'any' }), loginPage);
  const code = new URL(await browse(...form({ prompt: 'consent' }), consentPage)).searchParams.get('code') ?? '';
  const answer = await curl(
    ...form({ ...client, grant_type: 'authorization_code', code, code_verifier: verifier }),
    `${issuer}/token`,
  );
  return z.object({ id_token: z.string() }).parse(JSON.parse(answer)).id_token;
}
