import { kind, list } from '../../problems/define.ts';

/** Agents that may take the cluster for an attack. */
export const securityAgents = {
  'check.security-agent': kind<{ agents: readonly string[]; directories: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: 'A security agent may stop or delete programs of the cluster',
      found: list(p.agents),
      expected: `exceptions for ${list(p.directories)}`,
      remedies: [
        'Ask whoever looks after the agent for these exceptions',
        {
          cli: 'For a list with processes and digests: barque allowlist',
          window: 'The page “Cluster settings” saves a list with processes and digests',
        },
        'Verify the cluster again half an hour after the deployment',
      ],
    }),
    zh: (p) => ({
      what: '主机安全软件可能终止或删除集群的程序',
      found: list(p.agents, '、'),
      expected: `将 ${list(p.directories, '、')} 加入白名单`,
      remedies: [
        '请安全软件的管理员添加这些白名单',
        { cli: '含进程和摘要的完整清单：barque allowlist', window: '可在“集群配置”页面保存含进程和摘要的完整白名单' },
        '部署完成半小时后再次验证集群',
      ],
    }),
  }),
};
