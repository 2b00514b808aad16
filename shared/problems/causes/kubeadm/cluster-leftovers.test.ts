import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('names the files', () => {
  const log =
    '\t[ERROR FileAvailable--etc-kubernetes-manifests-kube-apiserver.yaml]: /etc/kubernetes/manifests/kube-apiserver.yaml already exists';
  expect(recognised(log)).toEqual(['cluster-leftovers', '/etc/kubernetes/manifests/kube-apiserver.yaml']);
  expect(recognised('\t[ERROR DirAvailable--var-lib-etcd]: /var/lib/etcd is not empty')[0]).toBe('cluster-leftovers');
  expect(recognised('[certs] Using existing ca certificate authority')).not.toContain('cluster-leftovers');
});
