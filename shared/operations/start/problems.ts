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
};

export const startSamples: SamplesOf<typeof startProblems> = {
  'start.unreached': [{}],
};
