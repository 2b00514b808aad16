import { kind } from '../../problems/define.ts';

const registryOutcomes = {
  en: {
    unreachable: 'the address is unreachable',
    untrusted: 'its certificate is not trusted',
    login: 'it rejected the credentials',
    project: 'the project does not exist',
    denied: 'this account is not allowed to push to the project',
    corrupt: 'the pulled image differs from the pushed one',
    'not-asked': 'not tested, because sshd does not forward connections, and Perl or Python could not be started instead',
    'no-secret': 'not tested, because the registry password is missing',
  },
  zh: {
    unreachable: '无法连接',
    untrusted: '其证书不受信任',
    login: '登录被拒绝',
    project: '项目不存在',
    denied: '没有推送权限',
    corrupt: '拉取的内容与推送的不一致',
    'not-asked': 'sshd 不转发连接，也未能改用 Perl 或 Python，未能检查',
    'no-secret': '缺少登录所用的密码，未能检查',
  },
} as const;
const registryRemedies = {
  en: {
    unreachable: ['Check the registry’s address and port (`registry.address`), and that no firewall blocks the connection'],
    untrusted: [
      'Provide the registry’s CA certificate (`registry.ca`), or choose plain HTTP if the registry has no TLS (`registry.plainHttp`)',
    ],
    login: [
      'Check the account (`registry.login`) and its password (`registry.login.secret`)',
      'If the registry’s token service runs on another host, specify that host (`registry.tokenHost`)',
    ],
    project: ['Create the project in the registry, or choose another one (`registry.project`)'],
    denied: ['Allow the account to push, or accept this finding if the images are already in the registry'],
    corrupt: ['Check the registry’s storage and logs'],
    'not-asked': [
      'Install Perl or Python, or set `AllowTcpForwarding local` in sshd_config; otherwise test the registry yourself',
    ],
    'no-secret': ['Provide the registry password (`registry.login.secret`)'],
  },
  zh: {
    unreachable: ['检查地址和端口（`registry.address`），并确认中间没有防火墙阻挡'],
    untrusted: ['提供签发其证书的 CA 证书（`registry.ca`）；没有 TLS 时改用 HTTP（`registry.plainHttp`）'],
    login: [
      '检查账号（`registry.login`）及其密码（`registry.login.secret`）',
      '如果令牌由另一台主机签发，请填写该主机（`registry.tokenHost`）',
    ],
    project: ['在镜像仓库中创建该项目，或改用其他项目（`registry.project`）'],
    denied: ['为该账号授予推送权限；若镜像已在仓库中，可自行确认后继续'],
    corrupt: ['检查镜像仓库的磁盘和日志'],
    'not-asked': ['安装 Perl 或 Python，或在 sshd_config 中设置 `AllowTcpForwarding local` 后重新检查，或手动确认'],
    'no-secret': ['填写登录密码（`registry.login.secret`）'],
  },
} as const;

/** Problems with the registry in the spec. */
export const registryProblems = {
  'check.registry': kind<{ outcome: keyof typeof registryOutcomes.en; registry: string; project: string }>({
    retry: true,
    en: (p) => ({
      what: `The image registry ${p.registry} cannot be used`,
      found: registryOutcomes.en[p.outcome],
      expected: `a successful push and pull of a test image in the project ${p.project}`,
      remedies: registryRemedies.en[p.outcome],
    }),
    zh: (p) => ({
      what: `无法使用镜像仓库 ${p.registry}`,
      found: registryOutcomes.zh[p.outcome],
      expected: `能向项目 ${p.project} 推送镜像并拉取回来`,
      remedies: registryRemedies.zh[p.outcome],
    }),
  }),
};
