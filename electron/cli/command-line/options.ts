import { defaultVersion } from '../../../shared/catalog/releases.ts';
import { leafGroups } from '../../../shared/cluster/certificates/leaf-groups.ts';
import type { LocalizedText } from '../../../shared/model/language.ts';
import { presets } from '../../../shared/spec/example.ts';
import { timedFaults } from '../../../shared/plan/resources/fault.ts';

/** An option of the command line. */
export interface OptionDefinition {
  readonly short?: string;
  /** The name of its value in the usage line; absent if it has no value. */
  readonly value?: LocalizedText | string;
  /** What completion offers as its value. */
  readonly completes?: 'file' | 'directory' | readonly string[];
  /** Whether only the offered values are valid. */
  readonly strict?: true;
  readonly repeated?: true;
  readonly about: LocalizedText;
}

const spec: LocalizedText = { en: 'SPEC', zh: '配置' };
const dir: LocalizedText = { en: 'DIR', zh: '目录' };
const file: LocalizedText = { en: 'FILE', zh: '文件' };
const name: LocalizedText = { en: 'NAME', zh: '名称' };
const secretFile: LocalizedText = { en: 'FILE|fd:N', zh: '文件|fd:N' };
const size: LocalizedText = { en: 'SIZE', zh: '大小' };

const define = <K extends string>(all: Readonly<Record<K, OptionDefinition>>) => all;

/** Every option by its long name. Each command's definition lists the ones it accepts. */
export const options = define({
  file: { short: 'f', value: spec, completes: 'file', about: { en: 'the cluster spec file', zh: '集群配置文件' } },
  bundle: {
    short: 'b',
    value: { en: 'BUNDLE', zh: '离线包' },
    completes: 'file',
    about: { en: 'the bundle file or directory', zh: '离线包' },
  },
  workspace: {
    short: 'w',
    value: dir,
    completes: 'directory',
    about: {
      en: "the cluster's workspace (default: NAME.barque next to the spec)",
      zh: '集群的工作区（默认：配置旁的 名称.barque）',
    },
  },
  secrets: {
    value: secretFile,
    completes: 'file',
    about: {
      en: 'read passwords and keys from a file (mode 0600) or an open file descriptor, as a JSON or YAML map keyed by secret name',
      zh: '按名称提供密码与密钥（JSON 或 YAML），来自权限 0600 的文件或已打开的描述符',
    },
  },
  passphrase: {
    value: secretFile,
    completes: 'file',
    about: { en: "the vault's passphrase; a new vault is encrypted with it", zh: '凭据库的口令；新建的凭据库用它加密' },
  },
  'no-passphrase': {
    about: { en: 'do not encrypt a new vault, or exported keys', zh: '不加密新建的凭据库或导出的私钥' },
  },
  'new-passphrase': {
    value: secretFile,
    completes: 'file',
    about: { en: 'the new passphrase', zh: '新口令' },
  },
  local: {
    value: { en: 'NODE', zh: '节点' },
    about: {
      en: 'the node that barque itself is running on; it is accessed directly, not over SSH',
      zh: '本程序就运行在该节点上：不对它使用 SSH',
    },
  },
  'allow-unsigned': {
    about: { en: 'accept a bundle without a trusted signature', zh: '接受没有可信签名的离线包' },
  },
  yes: {
    short: 'y',
    about: { en: 'skip all prompts: trust new host keys and start immediately', zh: '不询问：首次连接即信任主机，立即开始' },
  },
  json: { about: { en: 'print JSON, one object per line (docs/json.md)', zh: '以 JSON 输出，每行一个对象（docs/json.md）' } },
  lang: {
    value: 'en|zh',
    completes: ['en', 'zh'],
    about: { en: 'the output language (default: the terminal’s locale)', zh: '语言（默认跟随终端）' },
  },
  help: { short: 'h', about: { en: 'show this help', zh: '显示此帮助' } },
  version: { about: { en: 'show the version of Barque', zh: '显示 Barque 的版本' } },
  port: {
    value: 'PORT',
    about: { en: 'the port on 127.0.0.1 (default: any free port)', zh: '127.0.0.1 上的端口（默认任意空闲端口）' },
  },
  'no-browser': { about: { en: 'print the URL without opening a browser', zh: '只输出地址，不打开浏览器' } },
  preset: { value: name, completes: presets, strict: true, about: { en: 'the example to print', zh: '选择示例' } },
  markdown: { about: { en: 'print the plan as a Markdown document', zh: '输出为 Markdown 文档' } },
  shell: { about: { en: 'print the plan as a shell script to run manually', zh: '输出为可手动执行的 shell 脚本' } },
  skip: {
    value: { en: 'STEP', zh: '步骤' },
    repeated: true,
    about: {
      en: 'skip a failed step if the cluster can work without it; may be repeated',
      zh: '跳过已失败、但没有它集群也能工作的步骤；可重复指定',
    },
  },
  inventory: {
    value: file,
    completes: 'file',
    about: {
      en: 'use a file written by `barque probe` instead of querying the hosts',
      zh: '使用 `barque probe` 写出的文件，而不连接主机',
    },
  },
  to: { value: file, completes: 'file', about: { en: 'the output path', zh: '写到哪里' } },
  'verify-after': {
    value: { en: 'MINUTES', zh: '分钟' },
    about: { en: 'verify again this many minutes after the deployment', zh: '部署完成后等待指定时间，再次检查并验证' },
  },
  until: {
    value: { en: 'HH:MM', zh: '时:分' },
    about: {
      en: 'do not start any irreversible step after this local time',
      zh: '过了此本地时间后，在下一个不可撤销的步骤之前停止',
    },
  },
  'timeout-factor': {
    value: { en: 'N', zh: '倍数' },
    about: {
      en: 'for slow hosts: multiply all timeouts, including kubeadm’s, by this factor (1 to 20)',
      zh: '用于较慢的主机：将所有超时时间（包括 kubeadm 的）乘以 1 到 20 倍',
    },
  },
  within: {
    value: { en: 'DAYS', zh: '天数' },
    about: { en: 'mark certificates that expire within this many days (default: 30)', zh: '标出在此天数内到期的证书（默认 30）' },
  },
  notify: {
    about: {
      en: 'report expiring certificates to the webhook whose URL is stored in the secret notify.webhook',
      zh: '有证书即将到期时通知 Webhook（凭据 notify.webhook）',
    },
  },
  owner: {
    value: { en: 'NAME', zh: '姓名' },
    about: {
      en: 'the person responsible for certificate renewal; saved for future reports',
      zh: '证书续期的负责人；此后的报告都会写明',
    },
  },
  customer: { value: name, about: { en: 'the customer name; saved for future documents', zh: '客户名称；此后的文档都会写明' } },
  project: { value: name, about: { en: 'the project name; saved for future documents', zh: '项目名称；此后的文档都会写明' } },
  masters: { value: 'N', about: { en: 'the number of masters, 1 to 7 (default: 3)', zh: 'master 的数量，1 到 7（默认 3）' } },
  workers: { value: 'N', about: { en: 'the number of workers, 0 to 90 (default: 2)', zh: 'worker 的数量，0 到 90（默认 2）' } },
  speed: {
    value: 'N',
    about: {
      en: 'simulation speed relative to real hosts, 1 to 1000 (default: 10)',
      zh: '相对真实主机的倍速，1 到 1000（默认 10）',
    },
  },
  node: {
    value: { en: 'NODE', zh: '节点' },
    repeated: true,
    about: { en: 'limit to this node; may be repeated', zh: '只针对此节点；可重复指定' },
  },
  only: {
    value: { en: 'GROUP[,GROUP]', zh: '类别[,类别]' },
    completes: [...leafGroups, 'all'],
    about: {
      en: `${leafGroups.join(', ')} or all`,
      zh: `${leafGroups.join('、')} 或 all`,
    },
  },
  keys: {
    about: {
      en: 'include the private keys; needs --to, and encrypts the archive with a passphrase (--new-passphrase)',
      zh: '包含私钥；需要 --to，并用口令（--new-passphrase）加密导出包',
    },
  },
  'hide-addresses': {
    about: { en: 'anonymize IP addresses by replacing each one with a number', zh: '将地址替换为编号' },
  },
  user: { value: name, about: { en: "the user's name", zh: '用户名' } },
  group: {
    value: { en: 'GROUP', zh: '组' },
    repeated: true,
    about: { en: 'a group that the user belongs to; may be repeated', zh: '所属的组；可重复指定' },
  },
  days: { value: 'N', about: { en: 'the validity in days (default: 90)', zh: '有效天数（默认 90）' } },
  ttl: {
    value: '24h',
    about: { en: 'the token’s lifetime, such as 90m, 24h or 7d (default: 24h)', zh: '令牌有效期：90m、24h、7d（默认 24h）' },
  },
  confirm: {
    value: name,
    about: { en: 'the cluster’s name, to confirm without a prompt', zh: '集群名称，代替询问时输入' },
  },
  vault: {
    value: file,
    completes: 'file',
    about: {
      en: 'a copy of the lost vault.json, to recover keys that are not stored on the masters',
      zh: '原 vault.json 的副本，用于取回 master 上没有的私钥',
    },
  },
  fetch: {
    about: {
      en: 'download the latest scheduled backup from etcd’s hosts instead of taking a new one',
      zh: '取回 etcd 所在主机上最新的定时备份，不新建备份',
    },
  },
  snapshot: {
    value: { en: 'NAME', zh: '名称' },
    about: {
      en: 'download this scheduled snapshot; `backup list --scheduled` shows the names',
      zh: '取回指定的定时快照；名称见 `backup list --scheduled`',
    },
  },
  scheduled: { about: { en: 'list the scheduled snapshots on the hosts instead', zh: '改为列出主机上的定时快照' } },
  'keys-of': {
    value: { en: 'BACKUP', zh: '备份' },
    about: {
      en: 'write this backup’s CAs and keys to the ZIP archive that --to names',
      zh: '将该备份中的 CA 和密钥写入 --to 指定的 ZIP 文件',
    },
  },
  undo: {
    about: {
      en: 'take back an unfinished restore of an adopted cluster, and start its control plane',
      zh: '撤销纳管集群上未完成的恢复，并启动其控制平面',
    },
  },
  gone: {
    about: {
      en: 'treat the hosts as permanently lost, and do not contact them',
      zh: '主机已永久关机：不再访问它们',
    },
  },
  'lose-pods': {
    about: { en: 'accept the loss of pods that no controller would recreate', zh: '允许丢失没有控制器管理的 Pod' },
  },
  'lose-volumes': {
    about: { en: 'accept the loss of volumes that exist only on the removed nodes', zh: '允许丢失只存在于被移除节点上的存储卷' },
  },
  'dry-run': { about: { en: 'print the plan and its risks, and change nothing', zh: '只输出计划和风险，不做任何更改' } },
  batch: {
    value: 'N',
    about: {
      en: 'the number of workers to process in parallel, after one canary node (default: 10%)',
      zh: '第一台 worker 之后，每批同时处理的数量（默认十分之一）',
    },
  },
  service: {
    value: { en: 'NAMESPACE/NAME', zh: '命名空间/名称' },
    repeated: true,
    about: {
      en: 'monitor this Service’s availability during the run; may be repeated',
      zh: '在此期间监测该 Service 的可用性；可重复指定',
    },
  },
  fault: {
    value: { en: 'NAME', zh: '名称' },
    repeated: true,
    about: {
      en: `inject only this fault (${timedFaults.join(', ')}); may be repeated`,
      zh: `只注入该故障，可重复指定：${timedFaults.join('、')}`,
    },
  },
  reboot: {
    value: { en: 'NODE', zh: '节点' },
    about: { en: 'at the end of the drill, reboot this node without draining it', zh: '最后重启该节点，不先排空' },
  },
  unplug: {
    value: { en: 'NODE', zh: '节点' },
    about: { en: 'at the end of the drill, wait for you to power off this node', zh: '最后等待您切断该节点的电源' },
  },
  base: {
    value: { en: 'BUNDLE', zh: '离线包' },
    completes: 'file',
    about: { en: 'the base bundle that the site already has', zh: '现场已有的旧离线包' },
  },
  prefix: {
    value: { en: 'OLD=NEW', zh: '原网段=新网段' },
    repeated: true,
    about: {
      en: 'map an old subnet to a new one, keeping the host part of each address; may be repeated',
      zh: '原网段和新网段，其中各地址的主机位不变；可重复指定',
    },
  },
  endpoint: {
    value: { en: 'KIND', zh: '类型' },
    about: {
      en: 'the new endpoint kind: keepalived, external or node-local',
      zh: '新的 API 地址类型：keepalived、external 或 node-local',
    },
  },
  'keep-old-endpoint': {
    about: {
      en: 'keep the old endpoint running until you run `barque move` again',
      zh: '保留原有的 API 地址，直到再次执行 move',
    },
  },
  vip: {
    value: { en: 'ADDRESS', zh: '地址' },
    about: { en: 'the new VIP, or the new address of your load balancer', zh: '新的虚拟 IP，或自有负载均衡的新地址' },
  },
  login: {
    value: { en: 'METHOD', zh: '方式' },
    completes: ['password', 'key', 'agent'],
    strict: true,
    about: { en: 'the SSH authentication method (default: password)', zh: '登录方式（默认 password）' },
  },
  become: {
    value: { en: 'METHOD', zh: '方式' },
    completes: ['sudo', 'su', 'none'],
    strict: true,
    about: {
      en: 'the privilege escalation method for a non-root user (default: sudo)',
      zh: '非 root 用户的提权方式（默认 sudo）',
    },
  },
  release: {
    about: {
      en: 'stop managing the cluster: remove Barque’s files from the hosts and delete the host records',
      zh: '解除纳管：删除 Barque 留在主机上的内容，并清除主机记录',
    },
  },
  'schedule-backup': {
    value: { en: 'INTERVAL', zh: '间隔' },
    about: {
      en: 'install a timer that saves etcd snapshots on the hosts every 1h, 2h, 3h, 4h, 6h, 8h, 12h or 24h; "off" removes the timer',
      zh: '安装在主机上保存 etcd 快照的定时器：1h、2h、3h、4h、6h、8h、12h 或 24h；off 表示删除',
    },
  },
  retention: {
    value: 'N',
    about: {
      en: 'the number of scheduled snapshots to keep per host (default: 14)',
      zh: '每台主机保留的定时快照份数（默认 14）',
    },
  },
  'skip-unreachable': {
    about: {
      en: 'skip unreachable nodes; run `barque move` again later to update them',
      zh: '跳过无法连接的节点，之后可再次执行以完成',
    },
  },
  'allow-restarts': {
    about: {
      en: 'also update outdated parts that need a restart, and turn on missing safe defaults',
      zh: '同时更新需要重启的过时部分，并启用缺少的安全默认设置',
    },
  },
  'discard-edits': {
    about: { en: 'overwrite manually edited files on the nodes', zh: '覆盖节点上被手工修改过的文件' },
  },
  details: {
    about: {
      en: 'also print the tables: hosts, nodes, etcd, API servers, VIP, backups',
      zh: '同时输出各表格：主机、节点、etcd、API server、虚拟 IP、备份',
    },
  },
  metrics: {
    value: { en: 'FILE|-', zh: '文件|-' },
    completes: 'file',
    about: {
      en: "write Prometheus metrics to a file, for node_exporter's textfile collector; with -, print only the metrics",
      zh: '将 Prometheus 指标写入文件，供 node_exporter 的 textfile collector 读取；为 - 时只输出指标',
    },
  },
  'allow-unmanaged': {
    about: { en: 'continue even if some nodes were joined without Barque', zh: '存在未经 Barque 加入的节点时仍然继续' },
  },
  stage: {
    about: {
      en: 'prepare for the maintenance window: only run the preflight checks and copy the images and binaries to the nodes; restarts nothing',
      zh: '在维护窗口之前，仅执行预检并发送镜像和程序；不重启任何组件',
    },
  },
  set: {
    value: { en: 'NAME=VALUE', zh: '名称=值' },
    repeated: true,
    about: {
      en: 'a setting of the release; later updates keep it; may be repeated',
      zh: '发布包的一项设置，之后的更新会沿用；可重复指定',
    },
  },
  settings: {
    value: file,
    completes: 'file',
    about: {
      en: 'a YAML map of settings by their names; null returns one to its default',
      zh: '按名称列出各项设置的 YAML 文件；null 表示恢复默认值',
    },
  },
  'ignore-migration': {
    about: {
      en: 'go back although the newer version forbids it; restore the application’s data first',
      zh: '即使较新版本禁止也要回退；请先恢复应用数据',
    },
  },
  unstage: {
    about: { en: 'remove the files copied by --stage; needs no bundle', zh: '移除 --stage 发送的内容；无需离线包' },
  },
  'skip-drain': {
    about: { en: 'do not drain the nodes', zh: '不排空节点，Pod 留在原处' },
  },
  run: {
    value: { en: 'COMMAND', zh: '命令' },
    about: {
      en: 'a shell command to run as root before each reboot, such as an OS update; the command is logged, so do not put secrets in it',
      zh: '每次重启前以 root 执行的 shell 命令，例如系统更新；命令会写入日志，不得包含机密',
    },
  },
  'skip-backup': {
    about: { en: 'start without taking an etcd backup first', zh: '不先备份 etcd，直接开始' },
  },
  patches: {
    about: {
      en: 'also list the installed packages; the bundle for this file has their updates, for `barque patch`',
      zh: '同时列出已安装的软件包；按此文件制作的离线包包含其更新，供 `barque patch` 使用',
    },
  },
  'power-off': {
    about: { en: 'also power off the hosts, a minute after completion', zh: '同时关闭主机电源：停机完成一分钟后关机' },
  },
  all: { about: { en: 'reset all hosts; this deletes the cluster', zh: '全部主机：整个集群将不复存在' } },
  container: {
    short: 'c',
    value: name,
    about: { en: 'the container, if the pod has several', zh: '容器名称（Pod 有多个容器时）' },
  },
  previous: { short: 'p', about: { en: 'print the log of the previous container instance', zh: '显示上一个容器的日志' } },
  follow: { about: { en: 'keep printing new lines until interrupted', zh: '持续输出新的日志，直到被中断' } },
  tail: {
    value: 'N',
    about: {
      en: 'the number of recent lines to print (default 200, at most 10000)',
      zh: '输出最后多少行（默认 200，最多 10000）',
    },
  },
  // bundle
  out: { short: 'o', value: file, completes: 'file', about: { en: 'the file to write', zh: '要写入的文件' } },
  key: { value: file, completes: 'file', about: { en: 'sign with this key', zh: '用此密钥签名' } },
  size: {
    value: size,
    about: {
      en: 'the size of a part, in bytes or with K, M or G (4000M for FAT32)',
      zh: '每卷大小：以字节计，或带 K、M、G（FAT32 用 4000M）',
    },
  },
  split: { value: size, about: { en: 'split the bundle into parts of this size', zh: '按此大小分卷' } },
  for: {
    value: { en: 'INVENTORY', zh: '主机清单' },
    completes: 'file',
    about: {
      en: 'take the Kubernetes version, architectures and operating systems from a file written by `barque probe` on site',
      zh: '现场由 `barque probe` 写出的文件，从中取得版本、架构和系统',
    },
  },
  kubernetes: {
    value: { en: 'VERSION', zh: '版本' },
    about: {
      en: `the Kubernetes version (default: ${defaultVersion}); 1.36 means the latest known 1.36 patch`,
      zh: `版本（默认 ${defaultVersion}）；写 1.36 则取已知的最新 1.36`,
    },
  },
  from: {
    value: { en: 'VERSION', zh: '版本' },
    about: {
      en: 'build for an upgrade from this version, including the intermediate versions',
      zh: '用于从此版本升级：包含中间版本',
    },
  },
  network: {
    value: name,
    about: { en: 'include the images of this CNI plugin (default: flannel)', zh: 'Pod 网络的镜像（默认 flannel）' },
  },
  arch: {
    value: 'amd64[,arm64]',
    completes: ['amd64', 'arm64', 'amd64,arm64'],
    about: { en: "the servers' architectures (default: amd64)", zh: '服务器的架构（默认 amd64）' },
  },
  programs: { about: { en: 'decompress and verify the binaries even if the signature is trusted', zh: '始终解压并比对程序' } },
  registry: {
    about: {
      en: 'include CNCF Distribution, to run a registry on the masters (`registry.kind: cluster`)',
      zh: '包含 CNCF Distribution，用于 `registry.kind: cluster` 的配置：在 master 上运行镜像仓库',
    },
  },
  alone: {
    about: {
      en: 'include only your own images, charts and files, without Kubernetes, for `barque images push`',
      zh: '只包含自有的镜像、chart 和文件，不含 Kubernetes：用于 `barque images push`',
    },
  },
  'add-on': {
    value: name,
    repeated: true,
    about: {
      en: 'include local-path, nfs, metallb, gateway, metrics-server, monitoring, alerts, velero or nvidia; may be repeated',
      zh: '包含 local-path、nfs、metallb、gateway、metrics-server、monitoring、alerts、velero 或 nvidia；可重复指定',
    },
  },
  image: {
    value: { en: 'REFERENCE', zh: '镜像' },
    repeated: true,
    about: {
      en: 'an additional image to include, or a `docker save` or OCI archive (FILE.tar); may be repeated',
      zh: '额外的镜像，或 `docker save`、OCI 归档（文件.tar）；可重复指定',
    },
  },
  chart: {
    value: file,
    completes: 'file',
    repeated: true,
    about: {
      en: 'a Helm chart (.tgz) to include; if Helm is installed on this machine, the chart’s images are included too; may be repeated',
      zh: 'Helm chart（.tgz），本机装有 Helm 时包含其镜像；可重复指定',
    },
  },
  os: {
    value: { en: 'SYSTEM[,SYSTEM]', zh: '系统[,系统]' },
    about: {
      en: 'include packages for these operating systems, such as debian12,rocky9; needs --package',
      zh: '包含这些系统的软件包，例如 debian12,rocky9；需同时指定 --package',
    },
  },
  package: {
    value: { en: 'NAME[,NAME]', zh: '名称[,名称]' },
    about: {
      en: 'OS packages to include, with their dependencies; use SYSTEM/NAME for one OS only (rocky9/conntrack-tools)',
      zh: '这些软件包及其依赖；系统/名称 只用于一个系统（rocky9/conntrack-tools）',
    },
  },
  repository: {
    value: { en: 'SYSTEM=ADDRESS', zh: '系统=地址' },
    repeated: true,
    about: {
      en: 'the package source for an OS: "deb URL SUITE COMPONENT...", "rpm URL", or the ISO file of an installation DVD',
      zh: '系统软件包的来源："deb 网址 发行版 组件..."、"rpm 网址"，或安装 DVD 的 ISO 文件',
    },
  },
  'repository-keys': {
    value: { en: 'SYSTEM=FILE', zh: '系统=文件' },
    completes: 'file',
    repeated: true,
    about: { en: 'the OpenPGP keys that sign the repository', zh: '为软件仓库签名的 OpenPGP 密钥' },
  },
  'program-sha256': {
    value: { en: 'SUM|FILE', zh: '摘要|文件' },
    completes: 'file',
    repeated: true,
    about: {
      en: 'the SHA-256 of a downloaded binary or image manifest, or a checksum file; needed for a download from a mirror that neither upstream nor a second mirror confirms',
      zh: '程序下载文件或镜像 manifest 的 SHA-256，或校验清单；从镜像站下载且上游和第二个镜像站都无法确认其摘要时需要',
    },
  },
  'iso-sha256': {
    value: { en: 'SUM|FILE', zh: '摘要|文件' },
    completes: 'file',
    repeated: true,
    about: {
      en: "the SHA-256 of an ISO file, or the distribution's checksum file; needed if nothing in the ISO file is signed",
      zh: 'ISO 文件的 SHA-256，或发行版公布的校验清单；文件内没有签名时需要',
    },
  },
  mirror: {
    value: { en: 'FROM=TO', zh: '原址=镜像站' },
    repeated: true,
    about: {
      en: 'download from a mirror, such as registry.k8s.io=mirror.example.com/k8s; prefix the mirror with http:// for plain HTTP; a second mirror of a source confirms the digests of the first; "china" selects the public mirrors in mainland China',
      zh: '从镜像站下载：registry.k8s.io=mirror.example.com/k8s；加 http:// 则使用不加密的 HTTP；同一来源的第二个镜像站用于确认第一个给出的摘要；填 china 则使用国内公共镜像站',
    },
  },
  credentials: {
    value: file,
    completes: 'file',
    about: {
      en: 'a JSON or YAML file (mode 0600) with the credentials for each download host: {"host": {"user": "...", "password": "..."}} or {"token": "..."}',
      zh: '按主机的登录信息，JSON 或 YAML，权限 0600：{"host": {"user": "...", "password": "..."}} 或 {"token": "..."}',
    },
  },
  cache: {
    value: dir,
    completes: 'directory',
    about: {
      en: "the download cache directory (default: the user's cache directory)",
      zh: '下载内容的保存位置（默认为用户缓存目录）；不会重复下载',
    },
  },
  parallel: { value: 'N', about: { en: 'the number of parallel downloads (default: 6)', zh: '同时下载数（默认 6）' } },
});
export type OptionName = keyof typeof options;
