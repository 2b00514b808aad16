import { define, hosts } from './define.ts';
import type { CommandDefinition } from './definition.ts';

/** What is done to an existing cluster. */
export const operationDefinitions: readonly CommandDefinition[] = [
  define(
    {
      words: 'node remove',
      about: { en: 'remove nodes from the cluster permanently', zh: '将节点永久移出集群' },
      operand: { name: { en: 'NODE[,NODE]', zh: '节点[,节点]' } },
      oneOf: ['file', 'workspace'],
      options: [...hosts, 'gone', 'lose-pods', 'skip-backup'],
      json: ['run'],
      examples: ['node remove w2 -w prod.barque', 'node remove w2 --gone -f cluster.yaml'],
    },
    async () => (await import('../commands/node.ts')).nodeRemove,
  ),
  define(
    {
      words: 'node replace',
      about: {
        en: 'put a new host in the place of one that is lost; its address is that of its row in the spec',
        zh: '用新主机替换已永久失效的主机；新主机的地址以配置中该节点一行为准',
      },
      operand: { name: { en: 'NODE[,NODE]', zh: '节点[,节点]' } },
      oneOf: ['file', 'workspace'],
      required: ['bundle'],
      options: [...hosts, 'bundle', 'allow-unsigned', 'skip-backup'],
      json: ['run'],
      examples: ['node replace m2 -f cluster.yaml -b site.barque', 'node replace m2 -w prod.barque -b site.barque --yes'],
    },
    async () => (await import('../commands/node.ts')).nodeReplace,
  ),
  define(
    {
      words: 'backup',
      about: { en: 'save etcd into the workspace, encrypted', zh: '将 etcd 加密备份到工作区' },
      oneOf: ['file', 'workspace'],
      options: [...hosts, 'fetch'],
      json: ['run'],
      examples: ['backup -w prod.barque', 'backup -w prod.barque --fetch --yes'],
    },
    async () => (await import('../commands/backup.ts')).backup,
  ),
  define(
    {
      words: 'restore',
      about: { en: 'replace the data of the cluster with that of a backup', zh: '将集群数据恢复为备份时的状态' },
      operand: { name: { en: 'BACKUP', zh: '备份' } },
      oneOf: ['file', 'workspace'],
      options: [...hosts, 'confirm', 'skip-backup'],
      json: ['run'],
      examples: ['restore 20260131-093005 -w prod.barque', 'restore 20260131-093005 -w prod.barque --confirm prod'],
    },
    async () => (await import('../commands/backup.ts')).restore,
  ),
  define(
    {
      words: 'etcd defrag',
      about: {
        en: 'compact and defragment etcd, one member at a time, and disarm the alarm NOSPACE',
        zh: '压缩 etcd，逐个成员整理碎片，并解除 NOSPACE 告警',
      },
      oneOf: ['file', 'workspace'],
      options: [...hosts],
      json: ['run'],
      examples: ['etcd defrag -w prod.barque', 'etcd defrag -f cluster.yaml --yes'],
    },
    async () => (await import('../commands/etcd.ts')).etcdDefrag,
  ),
  define(
    {
      words: 'shutdown',
      about: {
        en: 'stop the whole cluster in order, for example before a power cut',
        zh: '按顺序停止整个集群，例如在计划停电之前',
      },
      oneOf: ['file', 'workspace'],
      options: [...hosts, 'power-off'],
      json: ['run'],
      examples: ['shutdown -w prod.barque', 'shutdown -w prod.barque --power-off'],
    },
    async () => (await import('../commands/power.ts')).shutdown,
  ),
  define(
    {
      words: 'start',
      about: {
        en: 'start a cluster that was shut down and test it; switch its hosts on first',
        zh: '启动已停机的集群并验证；请先为主机开机',
      },
      oneOf: ['file', 'workspace'],
      options: [...hosts],
      json: ['run'],
      examples: ['start -w prod.barque', 'start -f cluster.yaml --yes'],
    },
    async () => (await import('../commands/power.ts')).start,
  ),
  define(
    {
      words: 'reset',
      about: {
        en: 'undo everything that Barque changed on hosts',
        zh: '将主机恢复到部署集群之前的状态',
      },
      oneOf: ['file', 'workspace'],
      options: [...hosts, 'node', 'all', 'confirm', 'skip-backup'],
      json: ['run'],
      examples: ['reset --node w2 -f cluster.yaml', 'reset --all -w prod.barque'],
    },
    async () => (await import('../commands/reset.ts')).reset,
  ),
];
