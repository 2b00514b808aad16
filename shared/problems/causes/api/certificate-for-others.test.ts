import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('names the address that is missing', () => {
  const log =
    '[discovery] Failed to request cluster info, will try again: [Get https://10.0.0.10:6443/api/v1/namespaces/kube-public/configmaps/cluster-info: x509: certificate is valid for 10.96.0.1, 10.0.2.15, not 10.0.0.10]';
  expect(recognised(log)).toEqual(['certificate-for-others', '10.0.0.10']);
  expect(recognised('[certs] apiserver serving cert is signed for DNS names [m1] and IPs [10.96.0.1 10.0.2.15]')).not.toContain(
    'certificate-for-others',
  );
});
