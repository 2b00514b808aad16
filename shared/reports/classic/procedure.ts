import type { Language } from '../../model/language.ts';
import { runbookMessages } from '../runbook/markdown-messages.ts';
import type { ProcedureStep, CommandBlock } from './step.ts';
import { type ClassicSite, notice, versions } from './site.ts';

const messages = {
  en: {
    title: (cluster: string) => `Kubernetes ${versions.kubernetes} for the cluster ${cluster}: legacy manual procedure (2018)`,
    about: [
      '`hosts/` contains each host’s files, at their target paths. They include private keys: restrict access to this folder, and delete it once the cluster is deployed.',
      '`./procedure.sh 9` runs step 9 of this guide, with its check. “This machine” is the machine that contains this folder.',
      'Commands on hosts run as root. The SSH user must be root or have passwordless sudo. To use a bastion, configure it in `~/.ssh/config` (ProxyJump).',
      'The commands are for CentOS 7 and need no internet access. Nodes, logins, networks and names come from the spec; the spec’s other settings apply only to current Kubernetes versions and are ignored.',
    ],
    here: 'On this machine',
    on: (hosts: string) => `On ${hosts}`,
    check: 'Check',
    expected: 'Expected',
  },
  zh: {
    title: (cluster: string) => `集群 ${cluster}：Kubernetes ${versions.kubernetes} 部署步骤（2018 年）`,
    about: [
      '`hosts/` 中是各主机所需的文件，按其在主机上的路径存放。其中包含私钥：请妥善保管本目录，集群建成后删除。',
      '`./procedure.sh 9` 执行本页第 9 步及其检查。“本机”指存放本目录的机器。',
      '主机上的命令以 root 身份执行：以 root 登录，或使用无需密码的 sudo。如需经过堡垒机，请在 `~/.ssh/config` 中设置 ProxyJump。',
      '命令适用于 CentOS 7，无需外网。节点、登录方式、网段和名称取自集群配置；其余设置仅用于当前版本，此处不使用。',
    ],
    here: '在本机',
    on: (hosts: string) => `在 ${hosts} 上`,
    check: '检查',
    expected: '应为',
  },
};

/** Renders the "classic" export, the manual installation procedure of 2018, as a Markdown guide. */
export function procedureMarkdown({ spec }: ClassicSite, steps: readonly ProcedureStep[], language: Language): string {
  const msg = messages[language];
  const { labelled, joinList } = runbookMessages[language];
  const block = ({ on, lines }: CommandBlock) =>
    `${labelled(on === undefined ? msg.here : msg.on(joinList(on.map(({ name }) => name))), '').trim()}\n\n\`\`\`sh\n${lines.join('\n')}\n\`\`\``;
  const parts = [
    `# ${msg.title(spec.name)}`,
    `**${notice[language]}**`,
    msg.about.map((line) => `- ${line}`).join('\n'),
    ...steps.flatMap(({ title, text, work, check, expected }, index) => [
      `## ${index + 1}. ${title[language]}`,
      text[language],
      ...work.map(block),
      `**${msg.check}** ${block(check)}`,
      labelled(msg.expected, expected[language]),
    ]),
  ];
  return `${parts.join('\n\n')}\n`;
}
