import { testCauses } from './recognised.fixture.ts';

testCauses([
  {
    id: 'too-small',
    title: 'names the required minimum; a warning does not count',
    matches: [
      ['[ERROR NumCPU]: the number of available CPUs 1 is less than the required 2', '2'],
      ['[ERROR Mem]: the system RAM (957 MB) is less than the minimum 1700 MB', '1700 MB'],
    ],
    ignores: ['[WARNING NumCPU]: the number of available CPUs 1 is less than the required 2'],
  },
  {
    id: 'cluster-leftovers',
    title: 'names the files',
    matches: [
      [
        '\t[ERROR FileAvailable--etc-kubernetes-manifests-kube-apiserver.yaml]: /etc/kubernetes/manifests/kube-apiserver.yaml already exists',
        '/etc/kubernetes/manifests/kube-apiserver.yaml',
      ],
      ['\t[ERROR DirAvailable--var-lib-etcd]: /var/lib/etcd is not empty', '/var/lib/etcd'],
    ],
    ignores: ['[certs] Using existing ca certificate authority'],
  },
  {
    id: 'name-taken',
    title: 'names the node',
    matches: [
      [
        'error execution phase kubelet-start: a Node with name "worker-1" and status "Ready" already exists in the cluster. You must delete the existing Node or change the name of this new joining Node',
        'worker-1',
      ],
    ],
    ignores: ['[kubelet-start] Checking for an existing Node in the cluster with name "worker-1" and status "Ready"'],
  },
  {
    id: 'token-expired',
    title: 'is recognised after the last attempt, not while kubeadm is still trying',
    matches: [
      [
        'could not find a JWS signature in the cluster-info ConfigMap for token ID "abcdef"\nk8s.io/kubernetes/cmd/kubeadm/app/discovery/token.getClusterInfo.func1',
      ],
    ],
    ignores: [
      '[discovery] The cluster-info ConfigMap does not yet contain a JWS signature for token ID "abcdef", will try again',
    ],
  },
  {
    id: 'etcd-learner-stuck',
    title: "is recognised by kubeadm's final error",
    matches: [
      [
        'error execution phase control-plane-join/etcd: error creating local etcd static pod manifest file: etcdserver: can only promote a learner member which is in sync with leader',
      ],
      [
        'error: error execution phase etcd-join: error creating local etcd static pod manifest file: etcdserver: can only promote a learner member which is in sync with leader',
      ],
    ],
  },
  {
    id: 'etcd-learner-stuck',
    title: 'ignores the warnings of a join that continues',
    ignores: [
      '{"level":"warn","logger":"etcd-client","msg":"retrying of unary invoker failed","error":"rpc error: code = FailedPrecondition desc = etcdserver: can only promote a learner member which is in sync with leader"}',
    ],
  },
  {
    id: 'etcd-member-dead',
    title: 'names its address, if the message contains it',
    matches: [
      [
        '[check-etcd] Checking that the etcd cluster is healthy\nerror execution phase check-etcd: etcd cluster is not healthy: dial tcp 172.31.71.248:2379: connect: connection refused',
        '172.31.71.248',
      ],
    ],
    ignores: ['[check-etcd] Checking that the etcd cluster is healthy'],
  },
  {
    id: 'kubelet-unhealthy',
    title: "comes after the causes in the kubelet's own messages",
    matches: [['[kubelet-check] The kubelet is not healthy after 4m0.000793201s']],
    ignores: ['[kubelet-check] Waiting for a healthy kubelet at http://127.0.0.1:10248/healthz. This can take up to 4m0s'],
  },
  {
    id: 'control-plane-silent',
    title: 'names the component, if the message contains it',
    matches: [
      ['[control-plane-check] kube-apiserver is not healthy after 4m0.000415s', 'kube-apiserver'],
      ['Unfortunately, an error has occurred:\n\ttimed out waiting for the condition'],
    ],
    ignores: ['[control-plane-check] kube-apiserver is healthy after 3.5s'],
  },
]);
