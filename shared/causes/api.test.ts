import { testCauses } from './recognised.fixture.ts';

testCauses([
  {
    id: 'certificate-for-others',
    title: 'names the address that is missing',
    matches: [
      [
        '[discovery] Failed to request cluster info, will try again: [Get https://10.0.0.10:6443/api/v1/namespaces/kube-public/configmaps/cluster-info: x509: certificate is valid for 10.96.0.1, 10.0.2.15, not 10.0.0.10]',
        '10.0.0.10',
      ],
    ],
    ignores: ['[certs] apiserver serving cert is signed for DNS names [m1] and IPs [10.96.0.1 10.0.2.15]'],
  },
  {
    id: 'other-authority',
    title: 'is distinguished from an expired certificate',
    matches: [
      [
        'Unable to connect to the server: x509: certificate signed by unknown authority (possibly because of "crypto/rsa: verification error" while trying to verify candidate authority certificate "kubernetes")',
      ],
    ],
    ignores: [
      'x509: certificate has expired or is not yet valid: current time 2024-01-12T17:00:52+08:00 is after 2024-01-12T08:08:39Z',
    ],
  },
  {
    id: 'webhook-unreachable',
    title: 'names the webhook',
    matches: [
      [
        'Error creating: Internal error occurred: failed calling webhook "mpod.kb.io": Post "https://webhook-service.system.svc:443/mutate-v1-pod?timeout=10s": no endpoints available for service "webhook-service"',
        'mpod.kb.io',
      ],
    ],
    ignores: ['admission webhook "mpod.kb.io" denied the request: no'],
  },
  {
    id: 'no-room-for-pod',
    title: 'names the resource that is missing',
    matches: [
      [
        '0/3 nodes are available: 3 Insufficient cpu. preemption: 0/3 nodes are available: 3 No preemption victims found for incoming pod.',
        'cpu',
      ],
    ],
    ignores: ['0/3 nodes are available: 3 node(s) had untolerated taint {node.kubernetes.io/not-ready: }.'],
  },
  {
    id: 'container-crashes',
    title: 'names the container and its pod',
    matches: [
      [
        'back-off 5m0s restarting failed container=coredns pod=coredns-6955765f44-wm4vg_kube-system(78f85706-777f-431b-9cb6-528d9d3f1398)',
        'coredns',
        'coredns-6955765f44-wm4vg',
      ],
    ],
    ignores: ['Created container coredns'],
  },
  {
    id: 'no-node-for-pod',
    title: 'names the taint; taints set by users do not count',
    matches: [
      [
        '0/3 nodes are available: 3 node(s) had untolerated taint {node.kubernetes.io/not-ready: }. preemption: 0/3 nodes are available',
        'not-ready',
      ],
    ],
    ignores: ['0/3 nodes are available: 3 node(s) had untolerated taint {dedicated: gpu}.'],
  },
  {
    id: 'no-way-to-host',
    title: 'names the address and the port',
    matches: [
      [
        'etcd[7535]: failed to dial 6f786ac7d981f803 on stream MsgApp v2 (dial tcp 192.168.195.130:2380: connect: no route to host)',
        '192.168.195.130',
        '2380',
      ],
    ],
    ignores: ['dial tcp 192.168.195.130:2380: connect: connection refused'],
  },
  {
    id: 'host-silent',
    title: 'names the address and the port',
    matches: [['Get "https://10.0.0.5:6443/healthz": dial tcp 10.0.0.5:6443: i/o timeout', '10.0.0.5', '6443']],
    ignores: ['read udp 10.200.0.5:48557->172.23.83.11:53: i/o timeout'],
  },
  {
    id: 'nothing-listens',
    title: 'names the address and the port, and comes after all causes that may lead to it',
    matches: [['error #0: dial tcp 10.10.8.87:2379: connect: connection refused', '10.10.8.87', '2379']],
    ignores: ['dial tcp 10.10.8.87:2379: connect: no route to host'],
  },
  {
    id: 'no-answer-in-time',
    title: 'is recognised by an exceeded deadline, not by a cancellation',
    matches: [
      [
        'Failed to get etcd status for https://10.0.0.13:2379: failed to dial endpoint https://10.0.0.13:2379 with maintenance client: context deadline exceeded',
      ],
    ],
    ignores: ['context canceled'],
  },
]);
