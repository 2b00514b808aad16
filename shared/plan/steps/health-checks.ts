import { notVerified, type StepKind } from '../step-kind.ts';

// The steps that verify a cluster. A `title` is the step's stored id.

export const nodesReady: StepKind = {
  title: 'nodes-ready',
  label: { en: 'verify: every node is Ready', zh: '验证：所有节点 Ready' },
  typicalMs: 1_300,
  skipWarning: notVerified('every node is Ready', '所有节点均为 Ready'),
};

export const systemPodsReady: StepKind = {
  title: 'system-pods-ready',
  label: { en: 'verify: the system pods are Ready', zh: '验证：系统 Pod 全部 Ready' },
  typicalMs: 7_400,
  skipWarning: notVerified('the system pods are Ready', '系统 Pod 全部 Ready'),
};

export const rolledOut: StepKind = {
  title: 'rolled-out',
  label: { en: 'verify: the new settings are in use on every node', zh: '验证：所有节点已使用新设置' },
  skipWarning: notVerified('every node uses the new settings', '所有节点已使用新设置'),
};

export const etcdHealth: StepKind = {
  title: 'etcd-health',
  label: { en: 'verify: etcd is healthy', zh: '验证：etcd 健康' },
  typicalMs: 500,
  skipWarning: notVerified('etcd is healthy', 'etcd 健康'),
};

export const singleVip: StepKind = {
  title: 'single-vip',
  label: { en: 'verify: exactly one master holds the VIP', zh: '验证：虚拟 IP 只在一台 master 上' },
  typicalMs: 200,
  skipWarning: notVerified('exactly one master holds the VIP', '虚拟 IP 只在一台 master 上'),
};

export const balancerServes: StepKind = {
  title: 'balancer-serves',
  label: { en: 'verify: this master can reach the API through the load balancer', zh: '验证：此 master 能通过负载均衡访问 API' },
  skipWarning: notVerified('this master can reach the API through the load balancer', '此 master 能通过负载均衡访问 API'),
};

export const certificateValidity: StepKind = {
  title: 'certificate-validity',
  label: { en: 'verify: certificate validity matches the spec', zh: '验证：所有证书的有效期与配置一致' },
  skipWarning: notVerified('certificate validity matches the spec', '所有证书的有效期与配置一致'),
};

export const podNetwork: StepKind = {
  title: 'pod-network',
  label: { en: 'verify: pods can reach each other, DNS and Services', zh: '验证：Pod 互通、DNS 与 Service 可用' },
  typicalMs: 7_000,
  skipWarning: notVerified(
    'pods on all nodes can reach each other, DNS and Services',
    '所有节点上的 Pod 互通、DNS 与 Service 可用',
  ),
};

export const clusterHealthy: StepKind = {
  title: 'cluster-healthy',
  label: { en: 'verify: the cluster is healthy', zh: '验证：集群健康' },
};
