import type { StepKind } from '../../plan/step-kind.ts';

export const importBalancer: StepKind = {
  title: 'import-etcd-balancer',
  label: { en: 'import the load balancer’s image', zh: '导入负载均衡的镜像' },
  typicalMs: 2000,
};

export const retireMember: StepKind = {
  title: 'retire-etcd-member',
  label: { en: 'replace the etcd member with a load balancer', zh: '以负载均衡取代 etcd 成员' },
  typicalMs: 15_000,
};
