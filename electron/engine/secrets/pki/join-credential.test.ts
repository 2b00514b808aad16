import { X509Certificate } from 'node:crypto';
import { load } from 'js-yaml';
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import type { KeyAlgorithm } from '../../../../shared/spec/cluster-spec.ts';
import { buildTestSpec } from '../../../../test/fixtures/site.ts';
import { MINUTE } from './certificate.ts';
import { defaultPolicy } from './authorities.ts';
import { ensurePki } from './cluster-pki.ts';
import { describeCertificate as inspect } from './inspect.ts';
import { joinIdentity } from './identities.ts';
import { joinCredential } from './join-credential.ts';

const policy = { ...defaultPolicy, algorithm: 'ecdsa-p256' as const };
const createdAt = new Date('2026-03-01T08:00:00Z');
const pki = ensurePki(undefined, { clusterName: 'demo', endpoint: 'https://10.0.0.5:6443', leaves: [], policy }, createdAt);

const config = z.object({
  clusters: z.array(z.object({ cluster: z.object({ server: z.string() }) })),
  users: z.array(z.object({ user: z.object({ 'client-certificate-data': z.base64() }) })),
});
async function certificateAt(now: Date, algorithm: KeyAlgorithm = 'ecdsa-p256') {
  const spec = { ...buildTestSpec(), certificates: { ...buildTestSpec().certificates, algorithm } };
  const { clusters, users } = config.parse(load(await joinCredential(await pki, spec, joinIdentity('w1'), now)));
  const pem = Buffer.from(users[0]?.user['client-certificate-data'] ?? '', 'base64').toString();
  return {
    server: clusters[0]?.cluster.server,
    ...inspect(pem),
    curve: new X509Certificate(pem).publicKey.asymmetricKeyDetails?.namedCurve,
  };
}

describe('the join credential of a node', () => {
  test('identifies only that node, unlike a bootstrap token, and points at the endpoint', async () => {
    const { server, subject } = await certificateAt(createdAt);
    expect(server).toBe('https://10.0.0.5:6443');
    expect(subject).toBe('O=system:nodes, CN=system:node:w1');
  });

  test('uses a P-256 key for speed, unless the spec sets a non-default algorithm', async () => {
    expect((await certificateAt(createdAt, 'rsa-2048')).curve).toBe('prime256v1');
    expect((await certificateAt(createdAt, 'ecdsa-p384')).curve).toBe('secp384r1');
  });

  test('is valid for twenty minutes from the start of the join, however long the run was paused before', async () => {
    const afterPause = new Date(createdAt.getTime() + 300 * MINUTE);
    expect((await certificateAt(afterPause)).notAfter.getTime() - afterPause.getTime()).toBe(20 * MINUTE);
  });
});
