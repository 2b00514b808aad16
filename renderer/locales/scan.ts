import { dictionary } from './dictionary.ts';

/** The comparison of a cluster with the CIS benchmark. */
export const scanPanelMessages = dictionary({
  en: {
    title: 'Security scan',
    scan: 'Scan now',
    lead: (benchmark: string) =>
      `Checks the nodes against the ${benchmark}, and tests which TLS versions and ciphers they accept. Nothing is changed. The cluster report includes the latest result.`,
    practice:
      'Practice nodes simulate only some of these settings and have no TLS listeners, so the result differs from a real cluster’s.',
    counts: (recommended: number, all: number) =>
      `${recommended} of ${all} settings comply with the benchmark (counted per node).`,
    differing: 'Settings that differ from the benchmark',
    headers: ['Item', 'Setting', 'Found', 'Recommended', 'Nodes'],
    listenerSummary: (reached: number, all: number, outdated: number) =>
      reached === 0
        ? 'No TLS listener was reached, so none was tested.'
        : `${reached} of ${all} TLS listeners were reached; ${outdated} accept outdated protocols or ciphers.`,
    listeners: 'TLS listeners that need attention',
    listenerHeaders: ['Host', 'Listener', 'Found'],
    notReached: 'unreachable',
    accepts: (outdated: string) => `also accepts ${outdated}`,
  },
  zh: {
    title: '安全扫描',
    scan: '立即扫描',
    lead: (benchmark) =>
      `将节点与 ${benchmark} 比对，并测试其接受的 TLS 版本和加密套件。不做任何更改，最近一次的结果会写入报告。`,
    practice: '演练节点只模拟了其中少数设置，也没有 TLS 监听端口，因此不同项会比真实集群多。',
    counts: (recommended, all) => `各节点共 ${all} 项设置，其中 ${recommended} 项符合建议。`,
    differing: '与基准不同的设置',
    headers: ['编号', '设置', '实际值', '建议值', '节点'],
    listenerSummary: (reached, all, outdated) =>
      reached === 0
        ? '未能连接任何 TLS 监听端口，因此没有测试。'
        : `${all} 个 TLS 监听端口中有 ${reached} 个可以连接，其中 ${outdated} 个接受过时的协议或套件。`,
    listeners: '需要关注的 TLS 监听端口',
    listenerHeaders: ['主机', '监听端口', '结果'],
    notReached: '未能连接',
    accepts: (outdated) => `还接受 ${outdated}`,
  },
});
