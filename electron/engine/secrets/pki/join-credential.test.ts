import { X509Certificate } from 'node:crypto';
import { load } from 'js-yaml';
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import type { KeyAlgorithm } from '../../../../shared/spec/cluster-spec.ts';
import { specOf } from '../../../../test/fixtures/site.ts';
import { MINUTE } from './certificate.ts';
import { defaultPolicy } from './authorities.ts';
import { ensurePki } from './cluster-pki.ts';
import { describe as inspect } from './inspect.ts';
import { joining } from './identities.ts';
import { joinCredential } from './join-credential.ts';

const policy = { ...defaultPolicy, algorithm: 'ecdsa-p256' as const };
const made = new Date('2026-03-01T08:00:00Z');
const pki = ensurePki(undefined, { clusterName: 'demo', endpoint: 'https://10.0.0.5:6443', leaves: [], policy }, made);

const config = z.object({
  clusters: z.array(z.object({ cluster: z.object({ server: z.string() }) })),
  users: z.array(z.object({ user: z.object({ 'client-certificate-data': z.base64() }) })),
});
async function certificateAt(now: Date, algorithm: KeyAlgorithm = 'ecdsa-p256') {
  const spec = { ...specOf(), certificates: { ...specOf().certificates, algorithm } };
  const { clusters, users } = config.parse(load(await joinCredential(await pki, spec, joining('w1'), now)));
  const pem = Buffer.from(users[0]?.user['client-certificate-data'] ?? '', 'base64').toString();
  return {
    server: clusters[0]?.cluster.server,
    ...inspect(pem),
    curve: new X509Certificate(pem).publicKey.asymmetricKeyDetails?.namedCurve,
  };
}

describe('the join credential of a node', () => {
  test('is the node’s own, since kubeadm’s group for tokens gets certificates for any node, and uses the endpoint', async () => {
    const { server, subject } = await certificateAt(made);
    expect(server).toBe('https://10.0.0.5:6443');
    expect(subject).toBe('O=system:nodes, CN=system:node:w1');
  });

  test('has a key that is quick to make, unless the spec asks for another than the default', async () => {
    expect((await certificateAt(made, 'rsa-2048')).curve).toBe('prime256v1');
    expect((await certificateAt(made, 'ecdsa-p384')).curve).toBe('secp384r1');
  });

  test('is valid for twenty minutes from the start of the join, however long the run was paused before', async () => {
    const paused = new Date(made.getTime() + 300 * MINUTE);
    expect((await certificateAt(paused)).notAfter.getTime() - paused.getTime()).toBe(20 * MINUTE);
  });
});
