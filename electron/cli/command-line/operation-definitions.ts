import { rotationPhases } from '../../../shared/cluster/certificates/ca-change.ts';
import { type LeafGroup, leafGroups } from '../../../shared/cluster/certificates/leaf-groups.ts';
import type { LocalizedText } from '../../../shared/model/language.ts';
import { limits } from '../../../shared/model/limits.ts';
import type { MaintenanceRequest } from '../../../shared/operations/node-maintenance/request.ts';
import {
  type Arguments,
  missingArgumentError,
  UsageError,
  invalidValueError,
  parseBackupName,
  parseServices,
} from '../arguments.ts';
import type { Command } from '../commands/command.ts';
import type { RequestBuilder } from '../commands/operation.ts';
import { define, hosts as connectionOptions } from './define.ts';
import type { CommandDefinition } from './definition.ts';
import { timedFaults } from '../../../shared/plan/resources/fault.ts';
import { drillRequest } from '../../../shared/operations/drill/request.ts';

/** The stored id of the operation that removes nodes. */
const removeNodesOperation = 'leave';

/** Lazily loads a command that runs the request that `buildRequest` builds from the arguments. */
const operation = (buildRequest: RequestBuilder) => async (): Promise<Command> =>
  (await import('../commands/operation.ts')).operationCommand(buildRequest);

/** Parses the drain and service monitoring options of a rolling update. @throws {UsageError} */
const parseRollingOptions = (args: Arguments) => ({
  skipDrain: args['skip-drain'],
  losePods: args['lose-pods'],
  services: parseServices(args),
});

const defineMaintenanceCommand = (action: MaintenanceRequest['action'], about: LocalizedText): CommandDefinition =>
  define(
    {
      commandName: `node ${action}`,
      about,
      operand: { name: { en: 'NODE[,NODE]', zh: '节点[,节点]' } },
      oneOf: ['file', 'workspace'],
      options: action === 'drain' ? [...connectionOptions, 'lose-pods', 'dry-run'] : [...connectionOptions],
      adopted: ['lose-pods', 'dry-run'],
      json: action === 'drain' ? ['run', 'plan'] : ['run'],
      examples: [`node ${action} w1 -w prod.barque`, `node ${action} w1,w2 -f cluster.yaml --yes`],
    },
    operation(({ operand, 'lose-pods': losePods }) => {
      if (operand === undefined) throw missingArgumentError('NODE', '节点');
      return { operation: 'node-maintenance', action, nodes: operand.split(','), losePods };
    }),
  );

/** The commands that operate on an existing cluster. */
export const operationDefinitions: readonly CommandDefinition[] = [
  define(
    {
      commandName: 'repair',
      about: {
        en: 'repair nodes: restore missing or empty files, and start stopped or disabled services; works even if the API server is down',
        zh: '恢复节点上缺失、为空、已停止或未启用的内容；API 不可用时同样适用',
      },
      oneOf: ['file', 'workspace'],
      options: [...connectionOptions, 'bundle', 'allow-unsigned', 'node', 'discard-edits', 'dry-run'],
      json: ['run', 'plan'],
      examples: ['repair -w prod.barque', 'repair -w prod.barque --node w1 --discard-edits'],
    },
    async () => (await import('../commands/operation.ts')).repair,
  ),
  define(
    {
      commandName: 'node remove',
      about: { en: 'remove nodes from the cluster permanently', zh: '将节点永久移出集群' },
      operand: { name: { en: 'NODE[,NODE]', zh: '节点[,节点]' } },
      oneOf: ['file', 'workspace'],
      options: [...connectionOptions, 'gone', 'lose-pods', 'lose-volumes', 'skip-backup', 'dry-run'],
      json: ['run', 'plan'],
      examples: ['node remove w2 -w prod.barque', 'node remove w2 --gone -f cluster.yaml'],
    },
    operation(({ operand, gone: isPermanentlyLost, 'lose-pods': losePods, 'lose-volumes': loseVolumes }) => {
      if (operand === undefined) throw missingArgumentError('NODE', '节点');
      return { operation: removeNodesOperation, nodes: operand.split(','), gone: isPermanentlyLost, losePods, loseVolumes };
    }),
  ),
  define(
    {
      commandName: 'node replace',
      about: {
        en: 'replace a node’s permanently failed host with a new host; set the new host’s address in the spec first',
        zh: '用新主机替换已永久失效的主机；新主机的地址以配置中该节点一行为准',
      },
      operand: { name: { en: 'NODE[,NODE]', zh: '节点[,节点]' } },
      oneOf: ['file', 'workspace'],
      // the new address is in the spec that the user has edited, which may not be the workspace's
      inference: 'never',
      required: ['bundle'],
      options: [...connectionOptions, 'bundle', 'allow-unsigned', 'skip-backup'],
      json: ['run'],
      examples: ['node replace m2 -f cluster.yaml -b site.barque', 'node replace m2 -w prod.barque -b site.barque --yes'],
    },
    async () => (await import('../commands/operation.ts')).nodeReplace,
  ),
  define(
    {
      commandName: 'move',
      about: {
        en: 'change the addresses of nodes, the VIP or the endpoint',
        zh: '更换节点 IP、虚拟 IP 或 API 地址',
      },
      operand: { name: { en: 'LIST|-', zh: '列表|-' }, completes: 'file' },
      operandOptional: true,
      oneOf: ['file', 'workspace'],
      options: [
        ...connectionOptions,
        'prefix',
        'vip',
        'endpoint',
        'keep-old-endpoint',
        'bundle',
        'allow-unsigned',
        'skip-drain',
        'lose-pods',
        'skip-backup',
        'skip-unreachable',
        'discard-edits',
        'dry-run',
      ],
      json: ['run', 'plan'],
      examples: ['move -w prod.barque --prefix 10.77.0.0/24=10.78.0.0/24', 'move addresses.txt -w prod.barque --vip 10.78.0.5'],
      helpFooter: {
        en: 'Each line of LIST is `NAME NEW-IP`, `OLD-IP NEW-IP`, or just a new IP (the SSH host key then identifies the node). With -f, the new addresses come from that spec. If you give no addresses, the command resumes an incomplete change. On a running cluster, a rolling update can change the endpoint or node addresses, but not both at once. It can change the addresses of any workers, but of only one master. For other changes, shut the cluster down first.',
        zh: '列表每行为“名称 新IP”“原IP 新IP”或单独的新 IP（按主机密钥识别节点）。使用 -f 时，新 IP 取自该配置。均未指定时，继续未完成的更换。运行中的集群采用滚动更新：单独更换 API 地址，或更换 worker 和至多一台 master；其他更换需先停机。',
      },
    },
    async () => (await import('../commands/move.ts')).move,
  ),
  defineMaintenanceCommand('cordon', { en: 'mark nodes as unschedulable', zh: '停止向节点调度新的 Pod' }),
  defineMaintenanceCommand('drain', {
    en: 'cordon nodes and evict their pods, for maintenance',
    zh: '停止调度并驱逐节点上的 Pod，以便维护',
  }),
  defineMaintenanceCommand('uncordon', {
    en: 'make nodes schedulable again after Barque cordoned them',
    zh: '恢复由 Barque 停止调度的节点',
  }),
  define(
    {
      commandName: 'upgrade',
      about: {
        en: 'upgrade the cluster to the versions in a bundle, as a rolling update',
        zh: '以滚动方式将集群升级到离线包中的版本',
      },
      oneOf: ['file', 'workspace'],
      options: [
        ...([
          ...connectionOptions,
          'bundle',
          'allow-unsigned',
          'stage',
          'unstage',
          'dry-run',
          'markdown',
          'until',
          'batch',
        ] as const),
        ...(['service', 'skip-drain', 'lose-pods', 'discard-edits', 'allow-unmanaged', 'skip-backup'] as const),
      ],
      json: ['run', 'plan'],
      examples: ['upgrade -w prod.barque -b 1.37.barque --stage', 'upgrade -w prod.barque -b 1.37.barque --until 05:30'],
    },
    operation((args) => {
      const { bundle, batch, stage, unstage, 'discard-edits': discardEdits, 'allow-unmanaged': allowUnmanaged } = args;
      if ([stage, unstage, args.until].filter(Boolean).length > 1)
        throw new UsageError({
          en: 'Use only one of --stage, --unstage and --until',
          zh: '--stage、--unstage 和 --until 只能使用其中一个',
        });
      if (unstage) return { operation: 'unstage-upgrade' };
      if (bundle === undefined) throw missingArgumentError('-b BUNDLE', '-b 离线包');
      if (batch !== undefined && !(/^[1-9]\d*$/.test(batch) && Number(batch) <= limits.nodes))
        throw invalidValueError(`--batch ${batch}`, `1 … ${limits.nodes}`);
      const size = batch === undefined ? undefined : Number(batch);
      return {
        operation: stage ? 'stage-upgrade' : 'upgrade',
        bundle,
        accepted: [],
        batch: size,
        discardEdits,
        allowUnmanaged,
        ...parseRollingOptions(args),
      };
    }),
  ),
  define(
    {
      commandName: 'reboot',
      about: { en: 'drain and reboot nodes one at a time (default: all nodes)', zh: '逐个排空并重启节点；默认全部节点' },
      oneOf: ['file', 'workspace'],
      options: [...connectionOptions, 'node', 'run', 'service', 'skip-drain', 'lose-pods', 'until', 'dry-run', 'markdown'],
      adopted: ['node', 'skip-drain', 'lose-pods', 'dry-run'],
      json: ['run', 'plan'],
      examples: ['reboot -w prod.barque', 'reboot -w prod.barque --node w1 --run /root/patch.sh'],
    },
    operation((args, requestedAt) => {
      if (args.run === '' || (args.run?.length ?? 0) > 4096)
        throw invalidValueError('--run', { en: 'a command of 1 to 4096 characters', zh: '1 到 4096 个字符的命令' });
      return { operation: 'reboot', requestedAt, nodes: args.node, command: args.run, ...parseRollingOptions(args) };
    }),
  ),
  define(
    {
      commandName: 'patch',
      about: {
        en: 'update OS packages from a bundle, one host at a time; reboots only where that is needed',
        zh: '用离线包逐台更新系统软件包；仅在需要时重启',
      },
      oneOf: ['file', 'workspace'],
      required: ['bundle'],
      options: [
        ...([...connectionOptions, 'bundle', 'allow-unsigned', 'node'] as const),
        ...(['service', 'skip-drain', 'lose-pods', 'until', 'dry-run', 'markdown'] as const),
      ],
      json: ['run', 'plan'],
      examples: ['patch -w prod.barque -b patches.barque', 'patch -w prod.barque -b patches.barque --node w1 --dry-run'],
    },
    operation((args, requestedAt) => {
      const { bundle, node: nodes } = args;
      if (bundle === undefined) throw missingArgumentError('-b BUNDLE', '-b 离线包');
      return { operation: 'patch', requestedAt, bundle, accepted: [], nodes, ...parseRollingOptions(args) };
    }),
  ),
  define(
    {
      commandName: 'drill',
      about: {
        en: 'run a failover drill: inject one fault at a time and measure the downtime',
        zh: '故障切换测试：逐个注入故障并测量中断时间',
      },
      oneOf: ['file', 'workspace'],
      options: [...connectionOptions, 'fault', 'reboot', 'unplug', 'service', 'skip-backup', 'dry-run', 'markdown'],
      adopted: ['fault', 'dry-run'],
      json: ['run', 'plan'],
      examples: ['drill -w prod.barque', 'drill -w prod.barque --fault etcd-leader --unplug m1'],
    },
    operation((args, requestedAt) => {
      const { success, data: faults } = drillRequest.shape.faults.safeParse(
        args.fault.length > 0 ? [...new Set(args.fault)] : undefined,
      );
      if (!success) throw invalidValueError('--fault', timedFaults.join(', '));
      const { reboot, unplug } = args;
      return { operation: 'drill', requestedAt, faults, reboot, unplug, services: parseRollingOptions(args).services };
    }),
  ),
  define(
    {
      commandName: 'backup',
      about: { en: 'save an encrypted etcd snapshot in the workspace', zh: '将 etcd 加密备份到工作区' },
      oneOf: ['file', 'workspace'],
      options: [...connectionOptions, 'fetch', 'snapshot'],
      adopted: ['fetch', 'snapshot'],
      json: ['run'],
      examples: ['backup -w prod.barque', 'backup -w prod.barque --fetch --yes'],
    },
    operation(({ fetch, snapshot }, now) => ({
      operation: 'back-up',
      name: now,
      ...(fetch && { fetch }),
      ...(snapshot !== undefined && { fetch: true, snapshot: parseBackupName(snapshot) }),
    })),
  ),
  define(
    {
      commandName: 'restore',
      about: {
        en: 'continue from the surviving member after etcd has lost its quorum, or restore a backup; to also roll back an upgrade, pass the earlier bundle',
        zh: 'etcd 失去多数后从幸存的成员继续，或恢复指定的备份；指定旧离线包时同时回退升级',
      },
      operand: { name: { en: 'BACKUP', zh: '备份' } },
      operandOptional: true,
      oneOf: ['file', 'workspace'],
      options: [...connectionOptions, 'confirm', 'skip-backup', 'bundle', 'allow-unsigned', 'dry-run', 'undo'],
      adopted: ['confirm', 'dry-run', 'undo'],
      json: ['run', 'plan'],
      examples: ['restore -w prod.barque', 'restore 20260131-093005 -w prod.barque --confirm prod'],
    },
    async () => (await import('../commands/operation.ts')).restore,
  ),
  define(
    {
      commandName: 'etcd defrag',
      about: {
        en: 'compact and defragment etcd, one member at a time, and disarm the NOSPACE alarm',
        zh: '压缩 etcd，逐个成员整理碎片，并解除 NOSPACE 告警',
      },
      oneOf: ['file', 'workspace'],
      options: [...connectionOptions],
      adopted: [],
      json: ['run'],
      examples: ['etcd defrag -w prod.barque', 'etcd defrag -f cluster.yaml --yes'],
    },
    operation((_, requestedAt) => ({ operation: 'defrag', requestedAt })),
  ),
  define(
    {
      commandName: 'etcd move',
      about: {
        en: 'take the etcd members off the masters, once nodes with the role etcd have joined',
        zh: '在具有 etcd 角色的节点加入之后，将 etcd 成员迁出 master',
      },
      oneOf: ['file', 'workspace'],
      required: ['bundle'],
      options: [...connectionOptions, 'bundle', 'allow-unsigned', 'skip-backup', 'dry-run', 'markdown'],
      json: ['run', 'plan'],
      examples: ['etcd move -w prod.barque -b k8s.barque', 'etcd move -w prod.barque -b k8s.barque --dry-run'],
    },
    operation(({ bundle }, requestedAt) => {
      if (bundle === undefined) throw missingArgumentError('-b BUNDLE', '-b 离线包');
      return { operation: 'move-etcd', requestedAt, bundle, accepted: [] };
    }),
  ),
  define(
    {
      commandName: 'shutdown',
      about: {
        en: 'shut the cluster down gracefully, for example before a planned power outage',
        zh: '按顺序停止整个集群，例如在计划停电之前',
      },
      oneOf: ['file', 'workspace'],
      options: [...connectionOptions, 'power-off'],
      json: ['run'],
      examples: ['shutdown -w prod.barque', 'shutdown -w prod.barque --power-off'],
    },
    operation((args) => ({ operation: 'shut-down', powerOff: args['power-off'] })),
  ),
  define(
    {
      commandName: 'start',
      about: {
        en: 'start a cluster that was shut down and verify it; power on its hosts first',
        zh: '启动已停机的集群并验证；请先为主机开机',
      },
      oneOf: ['file', 'workspace'],
      options: [...connectionOptions],
      json: ['run'],
      examples: ['start -w prod.barque', 'start -f cluster.yaml --yes'],
    },
    operation(() => ({ operation: 'start' })),
  ),
  define(
    {
      commandName: 'reset',
      about: {
        en: 'revert all changes that Barque made to the hosts',
        zh: '将主机恢复到部署集群之前的状态',
      },
      oneOf: ['file', 'workspace'],
      options: [...connectionOptions, 'node', 'all', 'confirm', 'skip-backup'],
      json: ['run'],
      examples: ['reset --node w2 -f cluster.yaml', 'reset --all -w prod.barque'],
    },
    operation(({ all, node }) => {
      if (all === node.length > 0) throw new UsageError({ en: '--node NODE or --all', zh: '请指定 --node 节点 或 --all' });
      // `cluster` is filled in later with the name that the user types to confirm
      return all ? { operation: 'reset', cluster: '' } : { operation: 'reset', nodes: node };
    }),
  ),
];

export const certsRenew: CommandDefinition = define(
  {
    commandName: 'certs renew',
    about: {
      en: 'renew certificates, one master at a time; run it again to resume after an interruption',
      zh: '逐台 master 更换证书；中断后再次执行即继续',
    },
    oneOf: ['file', 'workspace'],
    options: [...connectionOptions, 'node', 'only'],
    adopted: [],
    json: ['run'],
    examples: ['certs renew -w prod.barque', 'certs renew -w prod.barque --node m1 --only etcd'],
  },
  operation((args) => ({ operation: 'renew', groups: parseLeafGroups(args), nodes: args.node })),
);

export const caDefinitions: readonly CommandDefinition[] = [
  define(
    {
      commandName: 'certs extend-ca',
      about: {
        en: 'extend the validity of the CAs, keeping their keys; works even after they have expired',
        zh: '保留原有密钥，延长 CA 的有效期；CA 已过期时同样适用',
      },
      oneOf: ['file', 'workspace'],
      options: [...connectionOptions, 'dry-run'],
      adopted: ['dry-run'],
      json: ['run', 'plan'],
      examples: ['certs extend-ca -w prod.barque', 'certs extend-ca -w prod.barque --dry-run'],
    },
    operation((_, requestedAt) => ({ operation: 'extend-ca', requestedAt })),
  ),
  define(
    {
      commandName: 'certs rotate-ca',
      about: {
        en: 'rotate the CA keys in three phases: trust (default), switch, drop; the phases switch-back and undo roll back a rotation',
        zh: '分三个阶段更换 CA 的密钥：trust（默认）、switch、drop；回退：switch-back、undo',
      },
      operand: { name: { en: 'PHASE', zh: '阶段' }, completes: rotationPhases },
      operandOptional: true,
      oneOf: ['file', 'workspace'],
      options: [...connectionOptions, 'allow-unmanaged', 'dry-run'],
      json: ['run', 'plan'],
      examples: ['certs rotate-ca -w prod.barque', 'certs rotate-ca switch -w prod.barque'],
    },
    operation(({ operand = 'trust', 'allow-unmanaged': allowUnmanaged }, requestedAt) => {
      const phase = rotationPhases.find((name) => name === operand);
      if (phase === undefined) throw invalidValueError(operand, rotationPhases.join(' | '));
      return { operation: 'rotate-ca', requestedAt, phase, allowUnmanaged };
    }),
  ),
];

function parseLeafGroups({ only = 'all' }: Arguments): LeafGroup[] {
  if (only === 'all') return [...leafGroups];
  const chosen = only.split(',').map((word) => leafGroups.find((group) => group === word));
  const known = chosen.filter((group) => group !== undefined);
  if (known.length !== chosen.length) throw invalidValueError(`--only ${only}`, [...leafGroups, 'all'].join(' | '));
  return known;
}
