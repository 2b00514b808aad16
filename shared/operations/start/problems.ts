import { kind, type SamplesOf } from '../../problems/define.ts';

/** The problems that `barque start` reports when it starts a cluster after a shutdown. */
export const startProblems = {
  'start.unreached': kind<Record<string, never>>({
    retry: true,
    en: () => ({
      what: 'This host is unreachable, so its services cannot be started',
      found: 'no SSH connection',
      expected: 'a running host',
      remedies: [
        'Power on the host: its services start automatically',
        {
          cli: 'Then run barque start again to verify the whole cluster',
          ui: 'Then start the cluster again to verify all nodes',
        },
      ],
    }),
    zh: () => ({
      what: '未能连接此主机，不会在其上启动任何内容',
      found: '无法连接',
      expected: '主机已开机',
      remedies: [
        '为主机开机：其上原有的组件会自动启动',
        { cli: '然后重新执行 barque start，验证整个集群', ui: '然后重新启动集群，验证整个集群' },
      ],
    }),
  }),
  'start.no-etcd-data': kind<{ path: string }>({
    retry: true,
    en: (p) => ({
      what: 'This host has no etcd data, so it is not started',
      found: `no database in ${p.path}`,
      expected: 'the member’s data: without it, the member could start an empty cluster',
      remedies: [
        'If the data is on a disk that is not mounted, mount it, and start the cluster again',
        {
          cli: 'Otherwise run barque repair once the other hosts are up. If they have no quorum, restore a backup',
          ui: 'Otherwise repair the cluster once the other hosts are up. If they have no quorum, restore a backup',
        },
      ],
    }),
    zh: (p) => ({
      what: '此主机没有 etcd 数据，不会启动',
      found: `${p.path} 中没有数据库`,
      expected: '该成员的数据：缺少数据时，它可能启动一个空集群',
      remedies: [
        '如果数据所在的磁盘未挂载，请挂载后重新启动集群',
        {
          cli: '否则待其他主机启动后执行 barque repair；如果它们不足多数，请恢复备份',
          ui: '否则待其他主机启动后修复集群；如果它们不足多数，请恢复备份',
        },
      ],
    }),
  }),
};

export const startSamples: SamplesOf<typeof startProblems> = {
  'start.unreached': [{}],
  'start.no-etcd-data': [{ path: '/var/lib/etcd' }],
};
