import type { Language } from '../model/language.ts';

const en = {
  made: (date: string, zone: string) => `Made on ${date}. Dates and times are in ${zone}.`,
  nodeColumns: { name: 'Node', address: 'Address', roles: 'Roles', system: 'Operating system', cpus: 'CPUs', memory: 'Memory' },
  renewals: 'Renewal dates',
  renewalColumns: {
    what: 'Certificates',
    renewBy: 'Renew by',
    until: 'First expiry',
    owner: 'Owner',
    then: 'If the date passes',
  },
  noOwner: 'not named',
  expiring: {
    cluster: {
      what: 'Components and administrator',
      then: 'The API stops answering: nothing can be deployed, and failed pods are not replaced. Running containers go on. Barque can still renew the certificates.',
    },
    user: { what: 'Users', then: 'The user cannot log in, and needs a new kubeconfig. The cluster is not affected.' },
    authority: {
      what: 'CAs',
      then: 'Nothing that the CA has signed is trusted any more. Barque does not renew a CA: replace it by hand or move to a new cluster before.',
    },
  },
  openPoints: 'Open points: accepted findings',
  pointColumns: {
    finding: 'Finding',
    host: 'Node',
    by: 'Accepted by',
    customer: 'For the customer',
    ticket: 'Ticket',
    reason: 'Reason',
    deadline: 'Deadline',
  },
  checks: 'Preflight checks',
  tests: 'Verification',
  recordColumns: { purpose: 'Purpose', steps: 'Steps', expected: 'Expected', found: 'Found', result: 'Conclusion' },
  evidence: 'Evidence',
  inExport: (file: string, digest: string) => `${file} in the export, SHA-256 ${digest}`,
  checksLead: (evidence: string) =>
    `A check that does not apply has no finding. The facts of the hosts and all findings are in ${evidence}.`,
  notRecorded: 'Not recorded.',
  otherCheck: 'Other findings',
  noFinding: 'no finding',
  asExpected: 'as expected',
  warning: 'warning',
  accepted: 'accepted: open point',
  more: (count: number) => `and ${count} more`,
};

/** The texts that the report and the delivery document share. Columns are named by the fields of their rows. */
export const recordWords: Readonly<Record<Language, typeof en>> = {
  en,
  zh: {
    made: (date, zone) => `生成于 ${date}。日期和时间均为 ${zone}。`,
    nodeColumns: { name: '节点', address: '地址', roles: '角色', system: '操作系统', cpus: 'CPU', memory: '内存' },
    renewals: '续期日期',
    renewalColumns: { what: '证书', renewBy: '续期期限', until: '最早到期', owner: '负责人', then: '过期的后果' },
    noOwner: '未指定',
    expiring: {
      cluster: {
        what: '组件与管理员',
        then: 'API 不再应答：无法部署应用，故障的 Pod 不会被替换。运行中的容器继续运行。此时仍可用 Barque 续期。',
      },
      user: { what: '用户', then: '该用户无法登录，需要新的 kubeconfig。集群不受影响。' },
      authority: { what: 'CA', then: '该 CA 签发的所有证书均不再受信任。Barque 不为 CA 续期：请提前手工更换，或迁移到新集群。' },
    },
    openPoints: '遗留事项：已接受的检查结果',
    pointColumns: {
      finding: '检查结果',
      host: '节点',
      by: '接受人',
      customer: '客户确认人',
      ticket: '工单',
      reason: '理由',
      deadline: '整改期限',
    },
    checks: '部署前检查',
    tests: '验收测试',
    recordColumns: { purpose: '目的', steps: '步骤', expected: '预期结果', found: '实际结果', result: '结论' },
    evidence: '证据',
    inExport: (file, digest) => `导出文件中的 ${file}，SHA-256 ${digest}`,
    checksLead: (evidence) => `不适用的检查记为“未发现问题”。主机信息和全部检查结果见${evidence}。`,
    notRecorded: '没有记录。',
    otherCheck: '其他检查结果',
    noFinding: '未发现问题',
    asExpected: '与预期一致',
    warning: '警告',
    accepted: '已接受：遗留事项',
    more: (count) => `另有 ${count} 项`,
  },
};
