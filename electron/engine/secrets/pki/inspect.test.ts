import { execFileSync, spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { createAuthority } from './authority.ts';
import { describeCertificate } from './inspect.ts';

const opensslMissing = spawnSync('openssl', ['version']).status !== 0;
const validity = { notBefore: new Date('2049-12-31T23:59:59Z'), notAfter: new Date('2060-01-01T00:00:00Z') };

test('reads the subject, issuer, SANs and validity of a certificate', async () => {
  const { certificate } = await createAuthority({ commonName: 'kubernetes', validity });
  expect(describeCertificate(certificate)).toMatchObject({
    subject: 'CN=kubernetes',
    issuer: 'CN=kubernetes',
    sans: [],
    ...validity,
  });
});

test.skipIf(opensslMissing)('fingerprint and key hash are the same as those of openssl and kubeadm', async () => {
  const { certificate } = await createAuthority({ commonName: 'kubernetes', validity });
  const openssl = (input: string | Buffer, ...args: string[]) => execFileSync('openssl', args, { input });
  const { fingerprint, publicKeyPin } = describeCertificate(certificate);
  expect(openssl(certificate, 'x509', '-noout', '-fingerprint', '-sha256').toString()).toContain(fingerprint);
  // The command from kubeadm's manual for --discovery-token-ca-cert-hash.
  const der = openssl(openssl(certificate, 'x509', '-pubkey', '-noout'), 'pkey', '-pubin', '-outform', 'der');
  expect(publicKeyPin).toBe(`sha256:${openssl(der, 'dgst', '-sha256', '-hex').toString().trim().split(' ').at(-1) ?? ''}`);
});

test('throws for text that is not a certificate', () => {
  expect(() => describeCertificate('nothing')).toThrow();
});
