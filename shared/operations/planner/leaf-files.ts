import type { Leaf } from '../../cluster/certificates/leaves.ts';
import { certificate, secret } from '../../model/content.ts';
import type { FileResource } from '../../plan/resources/file.ts';

/** The target of the kubelet's client certificate symlink, until the kubelet rotates the certificate itself. */
export const renewedClientCertificatePath = (link: string): string => link.replace(/[^/]+$/, 'kubelet-client-renewed.pem');

/** The files of a leaf certificate on its node. */
export function leafCertificateFiles({ names, on: location }: Leaf): FileResource[] {
  if (location === undefined) return [];
  const { storage } = location;
  switch (storage.as) {
    case 'pair':
      return [
        // the key is written first: a program that loads the pair between the two writes finds a mismatch, and retries
        { kind: 'file', path: storage.key, mode: 0o600, content: [secret(names.key)] },
        { kind: 'file', path: storage.certificate, mode: 0o644, content: [certificate(names.certificate)] },
      ];
    case 'kubeconfig':
      if (names.kubeconfig === undefined) throw new Error(`${names.certificate} has no kubeconfig`);
      return [{ kind: 'file', path: storage.path, mode: 0o600, content: [secret(names.kubeconfig)] }];
    // the certificate and its key in one PEM file
    case 'bundle':
      return [
        {
          kind: 'file',
          path: renewedClientCertificatePath(storage.path),
          mode: 0o600,
          content: [certificate(names.certificate), secret(names.key)],
        },
      ];
  }
}
