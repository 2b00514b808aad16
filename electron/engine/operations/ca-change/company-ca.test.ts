import { X509Certificate } from 'node:crypto';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { layout } from '../../../../shared/model/layout.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { type Authority, createAuthority, extendAuthority } from '../../secrets/pki/authority.ts';
import { DAY, validFor } from '../../secrets/pki/certificate.ts';
import { splitPem } from '../../secrets/pki/inspect.ts';
import { type Practice, startPractice } from '../../simulator/practice.fixture.ts';
import { collectProblemCodes } from '../../simulator/two-operators.fixture.ts';

const success = { outcome: 'success', problems: [] };
let practice: Practice;
let parent: Authority;
let spec: ClusterSpec;

const withParent = (certificate: string): ClusterSpec => ({
  ...practice.spec,
  certificates: { ...practice.spec.certificates, parent: { certificate, secret: 'company.key' } },
});
const apply = (wanted: ClusterSpec) =>
  practice.operate({ operation: 'deploy', bundle: practice.hosts.bundle, accepted: [] }, { spec: wanted });
const read = (host: string, path = `${layout.kubernetesPki}/ca.crt`): X509Certificate[] =>
  splitPem(practice.onHost(host).readFile(path) ?? '').map((pem) => new X509Certificate(pem));

beforeEach(async () => {
  practice = await startPractice(1, 1, 1000, 'memory');
  parent = await createAuthority({ commonName: 'Acme Root', validity: validFor(100 * DAY, new Date()), algorithm: 'ecdsa-p256' });
  practice.operator = {
    secrets: (name) => Promise.resolve(name === 'company.key' ? parent.key : practice.hosts.credentials.password),
  };
  spec = withParent(parent.certificate);
  expect(await apply(spec)).toMatchObject(success);
});
afterEach(() => practice.close());

describe('CAs under a company’s CA', () => {
  it('are extended only as far as that is valid', async () => {
    const request = { operation: 'extend-ca', requestedAt: '20270101-000000' } as const;
    expect(await collectProblemCodes(practice.operate(request, { spec }))).toEqual(['ca.not-extendable']);
    const renewed = withParent(extendAuthority(parent, validFor(1000 * DAY, new Date())));
    expect(await practice.operate(request, { spec: renewed })).toMatchObject(success);
    for (const [ca] of [read('master-1'), read('master-1', layout.kubernetesAnchor), read('worker-1')])
      expect(Date.parse(ca?.validTo ?? '') - Date.now()).toBeGreaterThan(999 * DAY);
    expect(await apply(spec)).toMatchObject(success);
  });

  it('are rotated under the same parent, and workers and pods get the self-signed certificate', async () => {
    const [old] = read('master-1');
    for (const [index, phase] of (['trust', 'switch', 'drop'] as const).entries())
      expect(
        await practice.operate({ operation: 'rotate-ca', phase, requestedAt: `20270101-00000${index}` }, { spec }),
      ).toMatchObject(success);
    const [ca = expect.unreachable()] = read('master-1');
    expect([ca.issuer, old?.publicKey.equals(ca.publicKey)]).toEqual(['CN=Acme Root', false]);
    for (const anchors of [read('master-1', layout.kubernetesAnchor), read('worker-1')])
      expect(anchors.map(({ issuer, publicKey }) => [issuer, publicKey.equals(ca.publicKey)])).toEqual([['CN=kubernetes', true]]);
    expect(await apply(spec)).toMatchObject(success);
  });
});
