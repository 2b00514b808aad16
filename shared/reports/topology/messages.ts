import type { Language } from '../../model/language.ts';
import type { DrawnState } from './cluster.ts';

interface TopologyMessages {
  readonly title: (masters: number, etcdHosts: number, workers: number, endpoint: string) => string;
  readonly clients: string;
  readonly noAddress: string;
  readonly pods: string;
  readonly services: string;
  readonly others: (n: number) => string;
  readonly states: Readonly<Record<DrawnState, string>>;
}

/** The labels of the cluster topology diagram. */
export const topologyMessages: Readonly<Record<Language, TopologyMessages>> = {
  en: {
    title: (masters, etcdHosts, workers, endpoint) =>
      `${masters} ${masters === 1 ? 'master' : 'masters'}${etcdHosts === 0 ? '' : `, ${etcdHosts} etcd ${etcdHosts === 1 ? 'host' : 'hosts'}`} and ${workers} ${workers === 1 ? 'worker' : 'workers'}; the API is reached at ${endpoint === '' ? 'an address that is not set yet' : endpoint}`,
    clients: 'kubectl and nodes',
    noAddress: 'address missing',
    pods: 'Pods',
    services: 'Services',
    others: (n) => `and ${n} more`,
    states: { good: 'healthy', busy: 'in progress', bad: 'unhealthy', unknown: 'unreachable', planned: '' },
  },
  zh: {
    title: (masters, etcdHosts, workers, endpoint) =>
      `${masters} 台 master，${etcdHosts === 0 ? '' : `${etcdHosts} 台 etcd 主机，`}${workers} 台 worker；API 地址：${endpoint === '' ? '尚未填写' : endpoint}`,
    clients: 'kubectl 与节点',
    noAddress: '尚未填写地址',
    pods: 'Pod',
    services: 'Service',
    others: (n) => `另有 ${n} 个`,
    states: { good: '健康', busy: '进行中', bad: '异常', unknown: '无法连接', planned: '' },
  },
};
