import { notVerified, type StepKind } from '../step-kind.ts';

export const nodesReady: StepKind = {
  title: 'nodes-ready',
  words: { en: 'test: every node is Ready', zh: '验证：所有节点 Ready' },
  usualMs: 1_300,
  without: notVerified('every node is Ready', '所有节点均为 Ready'),
};

export const systemPodsReady: StepKind = {
  title: 'system-pods-ready',
  words: { en: 'test: the system pods are Ready', zh: '验证：系统 Pod 全部 Ready' },
  usualMs: 7_400,
  without: notVerified('the system pods are Ready', '系统 Pod 全部 Ready'),
};

export const rolledOut: StepKind = {
  title: 'rolled-out',
  words: { en: 'test: the new settings are in use on every node', zh: '验证：所有节点已使用新设置' },
  without: notVerified('every node uses the new settings', '所有节点已使用新设置'),
};

export const etcdHealth: StepKind = {
  title: 'etcd-health',
  words: { en: 'test: etcd is healthy', zh: '验证：etcd 健康' },
  usualMs: 500,
  without: notVerified('etcd is healthy', 'etcd 健康'),
};

export const singleVip: StepKind = {
  title: 'single-vip',
  words: { en: 'test: exactly one master holds the VIP', zh: '验证：虚拟 IP 只在一台 master 上' },
  usualMs: 200,
  without: notVerified('exactly one master holds the VIP', '虚拟 IP 只在一台 master 上'),
};

export const balancerServes: StepKind = {
  title: 'balancer-serves',
  words: { en: 'test: this master reaches the API through the load balancer', zh: '验证：此 master 能通过负载均衡访问 API' },
  without: notVerified('this master reaches the API through the load balancer', '此 master 能通过负载均衡访问 API'),
};

export const certificateValidity: StepKind = {
  title: 'certificate-validity',
  words: { en: 'test: every certificate is valid for as long as specified', zh: '验证：所有证书的有效期与配置一致' },
  without: notVerified('every certificate is valid for as long as the spec says', '所有证书的有效期与配置一致'),
};

export const podNetwork: StepKind = {
  title: 'pod-network',
  words: { en: 'test: pods reach each other, DNS and services', zh: '验证：Pod 互通、DNS 与 Service 可用' },
  usualMs: 7_000,
  without: notVerified('pods on all nodes reach each other, DNS and services', '所有节点上的 Pod 互通、DNS 与 Service 可用'),
};

export const clusterHealthy: StepKind = {
  title: 'cluster-healthy',
  words: { en: 'test: the cluster is healthy', zh: '验证：集群健康' },
};
