import type { Language } from '../../model/language.ts';

const en = {
  title: 'Failover drill',
  outcome: { success: 'passed', failed: 'FAILED', other: 'not completed' },
  summary: (when: string, outcome: string, passed: number, all: number) =>
    `Drill on ${when}: ${outcome}. ${passed} of ${all} fault tests passed.`,
  method:
    'Faults were injected into the running cluster one at a time. An unaffected node sent write requests every 100 ms and all other requests every 250 ms, with a timeout of 2 s. An outage is a period in which no request succeeded; outages under 0.2 s are not counted. A fault test passes if every outage is within its downtime budget, API requests stop failing within that budget, at most one master holds the VIP, and the health checks pass again.',
  columns: {
    fault: 'Fault',
    host: 'Host',
    api: 'API outage',
    workload: 'Workload outage',
    recovery: 'Time to recover',
    result: 'Result',
  },
  findings: 'Findings',
  withBudget: (outage: string, budget: number) => `${outage} (budget ${budget})`,
  failed: (failed: number, sent: number) => `${failed}/${sent} failed`,
  seconds: (seconds: number) => `${seconds.toFixed(1)} s`,
  heading: (fault: string, host: string) => `${fault}: ${host}`,
  sentFrom: (node: string) => `probes from ${node}`,
  legend: { fault: 'fault', outage: 'outage', errors: 'some requests fail' },
  signatures: 'Carried out by, witnessed by, and date:',
};

export const drillMessages: Readonly<Record<Language, typeof en>> = {
  en,
  zh: {
    title: '故障切换测试',
    outcome: { success: '通过', failed: '未通过', other: '未完成' },
    summary: (when, outcome, passed, all) => `${when} 的测试：${outcome}。已测量 ${all} 个故障，其中 ${passed} 个通过。`,
    method:
      '向运行中的集群逐个注入故障。由无故障的节点发出探测：写入每 100 毫秒一次，其余每 250 毫秒一次，超时 2 秒。中断指没有任何请求成功的时间段，不足 0.2 秒的不计。通过标准：各项中断不超过上限，API 请求在上限内停止失败，至多一台 master 持有虚拟 IP，且健康检查重新通过。',
    columns: { fault: '故障', host: '主机', api: 'API 中断', workload: '业务中断', recovery: '恢复健康用时', result: '结论' },
    findings: '发现的问题',
    withBudget: (outage, budget) => `${outage}（上限 ${budget}）`,
    failed: (failed, sent) => `失败 ${failed}/${sent}`,
    seconds: (seconds) => `${seconds.toFixed(1)} 秒`,
    heading: (fault, host) => `${fault}：${host}`,
    sentFrom: (node) => `由 ${node} 探测`,
    legend: { fault: '故障', outage: '中断', errors: '部分请求失败' },
    signatures: '执行人、见证人及日期：',
  },
};
