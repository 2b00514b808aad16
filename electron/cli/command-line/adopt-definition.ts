import { define } from './define.ts';
import { options } from './options.ts';

export const adoptDefinition = define(
  {
    commandName: 'adopt',
    about: {
      en: 'assess a kubeadm cluster installed by another tool, and create a workspace for it; the assessment changes no host',
      zh: '纳管并评估由其他工具安装的 kubeadm 集群；评估不更改任何主机',
    },
    operand: { name: { en: 'ADDRESS[:PORT]', zh: '地址[:端口]' } },
    operandOptional: true,
    options: [
      {
        ...options.workspace,
        name: 'workspace',
        about: {
          en: 'the workspace to create (default: cluster-ADDRESS.barque)',
          zh: '集群的工作区（默认：cluster-地址.barque）',
        },
      },
      { ...options.user, name: 'user', about: { en: 'the SSH user (default: root)', zh: 'SSH 用户（默认 root）' } },
      'login',
      'become',
      {
        ...options.file,
        name: 'file',
        about: {
          en: 'read SSH settings, such as a bastion or per-node credentials, from a spec’s `access` and `nodes`',
          zh: '从集群配置中读取 `access` 和 `nodes`，用于堡垒机或各不相同的登录方式',
        },
      },
      {
        ...options.to,
        name: 'to',
        about: { en: 'write the assessment as .html or .md', zh: '将评估报告写为 .html 或 .md 文件' },
      },
      'schedule-backup',
      'retention',
      'release',
      'keys-of',
      ...(['passphrase', 'no-passphrase', 'new-passphrase', 'secrets', 'timeout-factor', 'yes'] as const),
    ],
    adopted: 'all',
    json: ['assessment', 'run'],
    examples: ['adopt 10.0.0.11 -w shop.barque --user ops --to shop.html', 'adopt --schedule-backup 6h -w shop.barque'],
    helpFooter: {
      en: 'The address of one master is enough; separate multiple addresses with commas. The SSH secrets are named ssh.password, ssh.key and ssh.become. After adoption, these commands work with -w: `status`, `scan`, `certs list|renew|extend-ca`, `backup`, `restore`, `etcd defrag`, `node cordon|drain|uncordon`, `reboot`, `drill`, `app`, `kubeconfig`, `kubectl`, `helm` and `resume`.',
      zh: '只需一台 master 的地址，也可用逗号分隔多个地址。凭据名称为 ssh.password、ssh.key 和 ssh.become。此后可用 -w 执行 `status`、`scan`、`certs list|renew|extend-ca`、`backup`、`restore`、`etcd defrag`、`node cordon|drain|uncordon`、`reboot`、`drill`、`app`、`kubeconfig`、`kubectl`、`helm` 和 `resume`。',
    },
  },
  async () => (await import('../commands/adopt.ts')).adoptCommand,
);
