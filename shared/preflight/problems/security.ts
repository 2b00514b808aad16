import { kind, list } from '../../problems/define.ts';

/** Unusual validity periods of a CA (`authority`) or a leaf certificate. `outlives`: the leaf would outlive its CA. */
export type ValidityFault = 'authority-long' | 'authority-short' | 'leaf-long' | 'leaf-short' | 'outlives';

const expectedValidity: Record<ValidityFault, { en: string; zh: string }> = {
  'authority-long': {
    en: 'at most 3650 days: the longer a key is trusted, the more time there is to steal it',
    zh: '最多 3650 天：密钥受信任的时间越长，泄露的可能越大',
  },
  'authority-short': {
    en: 'at least 365 days: when the CAs expire, all nodes need new ones at the same time',
    zh: '至少 365 天：CA 到期后，所有节点的证书都必须同时更换',
  },
  'leaf-long': {
    en: 'at most 3650 days: Kubernetes cannot revoke certificates, so they should expire',
    zh: '最多 3650 天：Kubernetes 不能吊销证书，因此证书应当到期失效',
  },
  'leaf-short': {
    en: 'at least 30 days: shorter lifetimes need automated renewal',
    zh: '至少 30 天：没有自动化手段时，很难更频繁地为证书续期',
  },
  outlives: {
    en: 'no longer than certificates.validity.authorities: a certificate cannot outlive its CA',
    zh: '不超过 certificates.validity.authorities：证书不能晚于签发它的 CA 到期',
  },
};

/** Security software, policies, password expiry and certificate validity that can disrupt a cluster. */
export const securityProblems = {
  'check.fapolicyd': kind<{ directories: readonly string[]; rules: string }>({
    retry: true,
    en: (p) => ({
      what: 'fapolicyd would block the cluster’s binaries',
      found: `fapolicyd is running, and ${p.rules} does not exist`,
      expected: `rules that allow ${list(p.directories)}`,
      remedies: ["Ask the host's security administrator to add these rules, then check again"],
    }),
    zh: (p) => ({
      what: 'fapolicyd 会阻止集群的程序运行',
      found: `正在运行，且没有 ${p.rules}`,
      expected: `允许 ${list(p.directories, '、')} 的规则`,
      remedies: ['请负责主机安全的人员添加这些规则，然后重新检查'],
    }),
  }),
  'check.security-agent': kind<{ agents: readonly string[]; directories: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: 'A security agent may block or delete the cluster’s binaries',
      found: list(p.agents),
      expected: `exceptions for ${list(p.directories)}`,
      remedies: [
        'Ask the agent’s administrator to add these exceptions',
        {
          cli: 'To list the processes and their digests: barque allowlist',
          ui: 'Export the list of processes and digests on the “Cluster settings” page',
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
        { cli: '含进程和摘要的完整清单：barque allowlist', ui: '可在“集群配置”页面保存含进程和摘要的完整白名单' },
        '部署完成半小时后再次验证集群',
      ],
    }),
  }),
  'check.password-expires': kind<{ user: string; days: number; leastDays: number }>({
    retry: true,
    en: ({ user, days: daysLeft, leastDays: minDays }) => ({
      what: `The password or account of ${user} has expired or expires soon`,
      found: daysLeft === 0 ? 'the password or account has expired' : `days left: ${daysLeft}`,
      expected: `${minDays} days or more: after expiry, logins may be refused even with a key`,
      remedies: [
        'Change the password or extend the account’s expiry date. If Barque uses this password, enter the new one in Barque',
      ],
    }),
    zh: ({ user, days: daysLeft, leastDays: minDays }) => ({
      what: `${user} 的密码或账号即将或已经过期`,
      found: daysLeft === 0 ? '已过期' : `剩余 ${daysLeft} 天`,
      expected: `至少 ${minDays} 天：过期后即使使用密钥也可能无法登录`,
      remedies: ['修改密码或延长账号有效期；如果 Barque 使用该密码，请填写新密码'],
    }),
  }),
  // `namespaces` is empty if the API server could not be queried
  'check.pod-security': kind<{ namespaces: readonly string[] }>({
    retry: true,
    en: ({ namespaces }) => ({
      what: 'With strict hardening, privileged pods would be rejected when they are recreated',
      found:
        namespaces.length === 0
          ? 'the cluster could not be queried for privileged pods'
          : `privileged pods in ${namespaces.join(', ')}`,
      expected: 'pods that meet the baseline Pod Security Standard, or namespaces with their own enforce label',
      remedies: [
        'Add the label pod-security.kubernetes.io/enforce=privileged to namespaces whose pods need it',
        'Or leave `hardening` set to standard',
      ],
    }),
    zh: ({ namespaces }) => ({
      what: '采用严格加固后，需要特权的 Pod 将无法重新创建',
      found: namespaces.length === 0 ? '集群未告知是否存在此类 Pod' : `${namespaces.join('、')} 中存在此类 Pod`,
      expected: 'Pod 符合 baseline 级别，或其命名空间已单独设置级别',
      remedies: ['为确需特权的命名空间添加标签 pod-security.kubernetes.io/enforce=privileged', '或保持标准的 `hardening`'],
    }),
  }),
  'pki.validity': kind<{ path: string; days: number; fault: ValidityFault }>({
    retry: false,
    en: (p) => ({
      what: 'The certificate validity period is unusually long or short',
      found: `${p.path}: ${p.days} days`,
      expected: expectedValidity[p.fault].en,
      remedies: [`Correct ${p.path}, or continue if this is intended`],
    }),
    zh: (p) => ({
      what: '证书的有效期异常',
      found: `${p.path}：${p.days} 天`,
      expected: expectedValidity[p.fault].zh,
      remedies: [`更正 ${p.path}；如果确实需要，可以继续`],
    }),
  }),
};
