import { layout } from '../model/layout.ts';
import type { Language } from '../model/language.ts';
import { etcdClientPki } from '../operations/planner/etcd.ts';
import { practiceLabels } from '../bundle/practice/labels.ts';
import { etcdctl } from '../plan/resources/health-check.ts';
import type { ClusterSpec, NodeSpec } from '../spec/cluster-spec.ts';
import { hasEtcdRole, wantsMember } from '../spec/roles.ts';

/** A block of the page, which both Markdown and Word can render. */
export type SheetPart =
  | { readonly heading: string }
  | { readonly text: string }
  | { readonly head: readonly string[]; readonly rows: readonly (readonly string[])[] }
  | { readonly commands: readonly string[] };

export interface Sheet {
  readonly title: string;
  readonly parts: readonly SheetPart[];
}

/** Builds a printable page for the server rack: how to shut down and start the cluster, with and without Barque. */
export function buildShutdownSheet(spec: ClusterSpec, isSimulated: boolean, language: Language): Sheet {
  const msg = messages[language];
  // API servers need etcd to stop cleanly
  const rank = (node: NodeSpec): number => (wantsMember(spec, node) ? 2 : Number(node.roles.includes('master')));
  const shutdownOrder = spec.nodes.toSorted((a, b) => rank(a) - rank(b));
  const rolesOf = ({ roles }: NodeSpec): string => roles.filter((role) => role !== 'worker').join(', ') || 'worker';
  const members = hasEtcdRole(spec) ? msg.etcdHosts : msg.masters;
  return {
    title: msg.title(spec.name),
    parts: [
      ...(isSimulated ? [{ text: practiceLabels[language].note }] : []),
      { text: msg.intro },
      { commands: ['barque shutdown -w WORKSPACE --power-off', 'barque start -w WORKSPACE'] },
      { heading: msg.hosts },
      { text: msg.order },
      {
        head: ['', msg.name, msg.address, msg.role],
        rows: shutdownOrder.map((node, index) => [`${index + 1}`, node.name, node.address, rolesOf(node)]),
      },
      { heading: msg.shutDown },
      { text: members.save },
      { commands: [`${layout.bin}/${etcdctl(etcdClientPki(spec, layout))} snapshot save /root/before-shutdown.db`] },
      { text: msg.stop },
      { commands: ['systemctl stop kubelet', `${ctr} tasks ls -q | xargs -r -n 1 ${ctr} tasks kill`, `${ctr} tasks ls -q`] },
      { text: msg.off },
      { commands: ['systemctl poweroff'] },
      { heading: msg.start },
      { text: msg.on },
      { commands: [`${layout.bin}/kubectl --kubeconfig ${layout.adminConf} get nodes`] },
      { text: msg.stopped },
      {
        commands: [
          ...(spec.etcd.topology === 'external' ? [`systemctl start --no-block barque-etcd  # ${members.only}`] : []),
          'systemctl start --no-block kubelet',
        ],
      },
    ],
  };
}

const ctr = `${layout.bin}/ctr -a ${layout.containerdSocket} -n k8s.io`;

const messages = {
  en: {
    title: (cluster: string) => `Shut down and start: ${cluster}`,
    intro:
      "To shut down and start the cluster with Barque, run these commands on the machine that has the cluster's workspace. Run the second one after the hosts are powered on again:",
    hosts: 'Hosts',
    order: 'Shut down in this order. Start in any order.',
    name: 'Name',
    address: 'Address',
    role: 'Role',
    shutDown: 'Shut down without Barque, as root on the hosts',
    stop: '2. On every host, stop all containers. Repeat the last command until it prints nothing, for up to a minute:',
    off: '3. When the containers have stopped on all hosts, power them off:',
    start: 'Start',
    on: 'Power on all hosts. All services start automatically. After a few minutes all nodes must be Ready. On a master:',
    stopped: 'On a host whose containers were stopped but that was not powered off:',
    masters: { save: '1. On one master, take an etcd snapshot. Copy the file to another machine:', only: 'only on masters' },
    etcdHosts: { save: '1. On one etcd host, take a snapshot. Copy the file to another machine:', only: 'only on etcd hosts' },
  },
  zh: {
    title: (cluster: string) => `停机与启动：${cluster}`,
    intro: '使用 Barque，在保存工作区的机器上执行。第二条命令在主机重新开机之后执行：',
    hosts: '主机',
    order: '按此顺序停机。启动时顺序不限。',
    name: '名称',
    address: '地址',
    role: '角色',
    shutDown: '没有 Barque 时停机（在各主机上以 root 执行）',
    stop: '2. 在每台主机上终止所有容器。重复执行最后一条命令，直到没有输出，最多等待一分钟：',
    off: '3. 所有主机都完成后，关闭主机：',
    start: '启动',
    on: '为所有主机开机，其余均自动启动。几分钟后所有节点应为 Ready。在一台 master 上查看：',
    stopped: '如果主机只是停止了服务而没有关机：',
    masters: { save: '1. 在一台 master 上备份集群数据，并将文件复制到其他机器：', only: '仅在 master 上' },
    etcdHosts: { save: '1. 在一台 etcd 主机上备份集群数据，并将文件复制到其他机器：', only: '仅在 etcd 主机上' },
  },
} as const;

/** Renders the page as Markdown. A spec's names and addresses contain nothing that needs escaping. */
export const sheetMarkdown = ({ title, parts }: Sheet): string => `${[`# ${title}`, ...parts.map(renderPart)].join('\n\n')}\n`;

function renderPart(part: SheetPart): string {
  if ('heading' in part) return `## ${part.heading}`;
  if ('text' in part) return part.text;
  if ('commands' in part) return ['```sh', ...part.commands, '```'].join('\n');
  const line = (cells: readonly string[]) => `| ${cells.join(' | ')} |`;
  return [line(part.head), line(part.head.map(() => '---')), ...part.rows.map(line)].join('\n');
}
