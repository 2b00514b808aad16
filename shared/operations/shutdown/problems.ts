import { kind, type SamplesOf } from '../../problems/define.ts';

/** Hosts that are unreachable when the cluster is shut down. */
export const shutdownProblems = {
  'shut-down.unreached': kind<Record<string, never>>({
    retry: true,
    en: () => ({
      what: 'This host is unreachable, so it will not be shut down',
      found: 'no SSH connection',
      expected: 'a host that is reachable or already off',
      remedies: [
        'If the host is already off, no action is needed',
        {
          cli: 'If the host is running, restore SSH access and run barque shutdown again. Or shut it down manually: see shutdown.en.md in the workspace',
          ui: 'If the host is running, restore SSH access and repeat the shutdown. Or shut it down manually: see shutdown.en.md among the exported files',
        },
      ],
    }),
    zh: () => ({
      what: '未能连接此主机，其上的任何内容都不会停止',
      found: '无法连接',
      expected: '主机已关机，或可以连接',
      remedies: [
        '如果主机已关机，无需处理',
        {
          cli: '如果主机仍在运行，请恢复连接后重新执行 barque shutdown，或按工作区中的 shutdown.zh.md 手动停止',
          ui: '如果主机仍在运行，请恢复连接后重新停机，或按导出文件中的 shutdown.zh.md 手动停止',
        },
      ],
    }),
  }),
};

export const shutdownSamples: SamplesOf<typeof shutdownProblems> = {
  'shut-down.unreached': [{}],
};
