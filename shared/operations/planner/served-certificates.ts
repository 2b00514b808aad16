import type { EtcdClientPki, HealthCheck } from '../../plan/resources/health-check.ts';
import { etcdctl } from '../../cluster/health/etcd.ts';
import type { HostLayout } from '../../model/host-layout.ts';

// Go accepts a certificate that is itself in the trust store (crypto/x509, Certificate.Verify). If a client trusts only one leaf
// certificate and no CA, a successful connection shows that exactly this certificate is served, without openssl on the host.

type ServedCertificateCheck = Extract<HealthCheck, { name: 'certificate-served' }>;

/** Builds a health check that the API server at the URL `server` presents the certificate that is on its node's disk. */
export function apiServerCertificateServed(layout: HostLayout, server: string): ServedCertificateCheck {
  const certificate = `${layout.kubernetesPki}/apiserver.crt`;
  return {
    name: 'certificate-served',
    certificate,
    query: [
      layout.kubectl,
      ...['--kubeconfig', layout.adminConf, '--request-timeout=5s', '--server', server],
      ...['--certificate-authority', certificate, 'get', '--raw', '/readyz'],
    ],
  };
}

/** Builds a health check that the host's etcd member presents `certificate`, and accepts the client certificate. */
export const etcdCertificateServed = (layout: HostLayout, pki: EtcdClientPki, certificate: string): ServedCertificateCheck => ({
  name: 'certificate-served',
  certificate,
  query: [layout.etcdctl, ...etcdctl({ ...pki, ca: certificate }), 'endpoint', 'health'],
});

/**
 * Builds a health check that the kubelet presents the certificate that is on its node's disk. The token is invalid on purpose:
 * the kubelet refuses it, but only after the TLS handshake. Without a token kubectl would ask for a user name.
 */
export function kubeletCertificateServed(layout: HostLayout, address: string): ServedCertificateCheck {
  const certificate = `${layout.kubeletPki}/kubelet.crt`;
  return {
    name: 'certificate-served',
    certificate,
    query: [
      layout.kubectl,
      ...['--request-timeout=5s', '--token=none', '--server', `https://${address}:10250`],
      ...['--certificate-authority', certificate, 'get', '--raw', '/healthz'],
    ],
  };
}
