import { X509Certificate } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { createAuthority, extendAuthority } from './authority.ts';
import { DAY, validFor } from './certificate.ts';
import { namedUser } from './identities.ts';
import { isRotationBundle } from './inspect.ts';
import { issue } from './leaf.ts';

const now = new Date('2027-01-01T00:00:00Z');
const algorithm = 'ecdsa-p256';
const create = (commonName: string, days: number, parent?: Awaited<ReturnType<typeof createAuthority>>) =>
  createAuthority({ commonName, validity: validFor(days * DAY, now), algorithm }, parent);
const isIssuedBy = (pem: string, issuerPem: string): boolean => {
  const [certificate, issuer] = [new X509Certificate(pem), new X509Certificate(issuerPem)];
  return certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey);
};
const daysLeft = (pem: string): number => (Date.parse(new X509Certificate(pem).validTo) - now.getTime()) / DAY;

describe('an extended CA', () => {
  it('verifies the certificates of the old one, and the other way round', async () => {
    const old = await create('kubernetes', 10);
    const extended = { ...old, certificate: extendAuthority(old, validFor(3650 * DAY, now)) };
    const user = namedUser({ user: 'alice', groups: [], days: 5 });
    expect(daysLeft(extended.certificate)).toBe(3650);
    expect(isIssuedBy((await issue(old, user, now, algorithm)).certificate, extended.certificate)).toBe(true);
    expect(isIssuedBy((await issue(extended, user, now, algorithm)).certificate, old.certificate)).toBe(true);
  });

  it('stays under its parent, and does not outlive it', async () => {
    const parent = await create('Acme Root', 100);
    const extended = extendAuthority(await create('kubernetes', 10, parent), validFor(3650 * DAY, now), parent);
    expect([isIssuedBy(extended, parent.certificate), daysLeft(extended)]).toEqual([true, 100]);
  });
});

describe('a CA file', () => {
  it('counts as that of a rotation only if two certificates have the same subject', async () => {
    const [old, next, other] = await Promise.all([create('kubernetes', 1), create('kubernetes', 1), create('Acme Root', 1)]);
    const texts = [old.certificate + next.certificate, old.certificate + other.certificate, old.certificate, 'damaged'];
    expect(texts.map(isRotationBundle)).toEqual([true, false, false, false]);
  });
});
