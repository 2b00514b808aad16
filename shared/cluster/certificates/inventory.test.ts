import { describe, expect, test } from 'vitest';
import { specOf } from '../../../test/fixtures/site.ts';
import { resolveNode, withHostname } from '../../spec/resolve.ts';
import {
  byExpiry,
  daysLeft,
  entryOf,
  type InventoryEntry,
  needsAttention,
  type Place,
  placesOf,
  type SeenCertificate,
} from './inventory.ts';

const spec = specOf();
const places = placesOf({ spec, nodes: spec.nodes.map((node) => withHostname(resolveNode(spec, node), node.name)) });
const place = (path: string, host = 'm1'): Place => {
  const found = places.find((one) => one.host === host && one.path === path);
  if (!found) throw new Error(`no place ${path}`);
  return found;
};
const at = Date.parse('2026-06-01T00:00:00Z');
const seen = (change: Partial<SeenCertificate> = {}): SeenCertificate => ({
  subject: 'CN=m1',
  issuer: 'CN=etcd-ca',
  signer: 'etcd',
  notBefore: '2026-01-01T00:00:00.000Z',
  notAfter: '2027-01-01T00:00:00.000Z',
  length: 'as-specified',
  names: [],
  serial: '01',
  fingerprint: 'AA',
  ...change,
});
const server = place('/etc/etcd/pki/server.crt');
const kubelet = place('/var/lib/kubelet/pki/kubelet-client-current.pem', 'w1');
const [serverName = '', kubeletName = ''] = [server.kept[0], kubelet.kept[0]];

describe('the places of certificates', () => {
  test('are known for masters and workers; of the CAs a worker has only the Kubernetes one', () => {
    const ofWorker = places.filter((one) => one.host === 'w1').map((one) => one.path);
    expect(ofWorker.sort()).toEqual(
      [
        '/etc/kubernetes/pki/ca.crt',
        '/var/lib/kubelet/pki/kubelet-client-current.pem',
        '/var/lib/kubelet/pki/kubelet.crt',
      ].sort(),
    );
  });

  test('include no private key', () => {
    expect(places.filter((one) => one.path.endsWith('.key'))).toEqual([]);
  });
});

describe('the certificate in a place', () => {
  test('is the same as the kept one, another, or one that is not kept', () => {
    expect(entryOf(server, seen(), new Map([[serverName, 'AA']])).match).toBe('same');
    expect(entryOf(server, seen(), new Map([[serverName, 'BB']])).match).toBe('other');
    expect(entryOf(server, seen(), new Map()).match).toBe('not-kept');
    expect(entryOf(server, 'missing', new Map()).match).toBe('missing');
    for (const signer of ['unknown', 'itself', 'kubernetes'] as const)
      expect(entryOf(server, seen({ signer }), new Map()).match, `signed by ${signer}`).toBe('other');
  });

  test('may be self-signed where a kubelet serves with it, and nowhere else', () => {
    const served = place('/var/lib/kubelet/pki/kubelet.crt');
    expect(entryOf(served, seen({ signer: 'itself' }), new Map()).match).toBe('not-kept');
    expect(entryOf(kubelet, seen({ signer: 'itself' }), new Map()).match).toBe('other');
  });

  test('is compared with the kept one if it is a CA, whoever signed it', () => {
    const anchor = place('/etc/kubernetes/pki/ca.crt');
    const kept = new Map([['pki.kubernetes-ca.crt', 'AA']]);
    expect(entryOf(anchor, seen({ signer: 'unknown' }), kept).match).toBe('same');
    expect(entryOf(anchor, seen({ signer: 'itself', fingerprint: 'BB' }), kept).match).toBe('other');
  });

  test('may differ where the kubelet renews it, if the cluster’s CA signed it', () => {
    const kept = new Map([[kubeletName, 'BB']]);
    expect(entryOf(kubelet, seen({ signer: 'kubernetes' }), kept).match).toBe('rotated');
    expect(entryOf(kubelet, seen({ signer: 'unknown' }), kept).match).toBe('other');
  });
});

describe('attention', () => {
  const entry = (certificate: SeenCertificate, match: InventoryEntry['match'] = 'same') =>
    ({ path: 'x', group: 'etcd', certificate, match }) as const;

  test('is needed if a certificate expires within the given days, not a day earlier', () => {
    const ending = entry(seen({ notAfter: '2026-07-01T00:00:00.000Z' }));
    expect(daysLeft(ending.certificate, at)).toBe(30);
    expect(needsAttention(ending, at, 30)).toBe(false);
    expect(needsAttention(ending, at, 31)).toBe(true);
    expect(needsAttention(ending, Date.parse('2026-07-02T00:00:00Z'), 0)).toBe(true);
  });

  test('is needed for a certificate that is wrong, missing, or not valid as long as specified', () => {
    expect(needsAttention(entry(seen(), 'other'), at, 30)).toBe(true);
    expect(needsAttention({ path: 'x', group: 'etcd', match: 'missing' }, at, 30)).toBe(true);
    expect(needsAttention(entry(seen({ length: 'shorter' })), at, 30)).toBe(true);
    for (const match of ['same', 'rotated', 'not-kept'] as const)
      expect(needsAttention(entry(seen(), match), at, 30)).toBe(false);
  });

  test('certificates are sorted by expiry, missing ones first', () => {
    const [late, soon, none] = [
      entry(seen()),
      entry(seen({ notAfter: '2026-06-02T00:00:00.000Z' })),
      { path: 'y', group: 'etcd', match: 'missing' } as const,
    ];
    expect(byExpiry([late, none, soon])).toEqual([none, soon, late]);
  });
});
