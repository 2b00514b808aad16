import { z } from 'zod';
import { hooks } from './hooks.ts';
import {
  applicationSchema,
  defaultHardening,
  endpointSchema,
  hardeningSchema,
  registrySchema,
  runtimeSchema,
} from '../components/chosen.ts';
import { packages, time } from '../components/preparations.ts';
import { oidc } from '../components/oidc/settings.ts';
import { withFormat } from '../model/format.ts';
import { addressOrName, arch, clusterName, semver } from '../model/scalars.ts';
import { mapOrFalse, setting } from '../model/setting.ts';
import { access } from './sections/access.ts';
import { storage } from './sections/storage.ts';
import { nodeSpec, endpointHost, type NodeSpec } from './sections/nodes.ts';
import { network } from './sections/network.ts';
import { certificates } from './sections/certificates.ts';
import { backup } from './sections/backup.ts';
import { drillBudget } from './sections/drill.ts';
import { etcd } from './sections/etcd.ts';
import { merge } from './sections/merge.ts';

export { authentication, access, type Authentication, type Become, type Bastion, type Access } from './sections/access.ts';
export type { Storage } from './sections/storage.ts';
export { role, nodeSpec, type Role, type NodeSpec, type EndpointHostSpec } from './sections/nodes.ts';
export { defaultNetworks } from './sections/network.ts';
export { keyAlgorithm, type KeyAlgorithm, type CertificatesSpec } from './sections/certificates.ts';
export { backup, type BackupSpec } from './sections/backup.ts';
export { drillBudget, type DrillBudget } from './sections/drill.ts';

// The schema of cluster.yaml; its larger parts are in `sections`. `setting` attaches metadata to a field: `about` is its
// documentation, `form` its input in the wizard, and `mutability` how a change is applied to an existing cluster (`operators-own`:
// nothing on the nodes depends on the field; `not-yet`: a change is not supported).

/**
 * A registry for images that are not in the bundle: a registry on the masters with all images of the bundle, or the customer's
 * own. Nodes use it as a mirror for every registry that the bundle's images come from.
 */
export const registry = registrySchema;

export const endpoint = endpointSchema;

const application = setting(applicationSchema, {
  about: { en: 'a Helm chart, a manifest, or the name of an add-on', zh: 'Helm chart、清单，或按名称指定的附加组件' },
});

export const clusterSpec = z.strictObject({
  apiVersion: setting(z.literal('barque/v1'), { about: { en: 'the version of this file format', zh: '配置文件的格式版本' } }),
  kind: setting(z.literal('Cluster'), { about: { en: 'the kind of this object', zh: '配置文件描述的对象' } }),
  name: setting(clusterName.default('kubernetes'), {
    about: { en: 'the name of the cluster, and of its workspace', zh: '集群名称，也是工作区的名称' },
    mutability: 'never',
  }),
  kubernetes: z.strictObject({
    version: setting(semver, {
      about: { en: 'the Kubernetes version; it must match the bundle', zh: 'Kubernetes 版本，必须与离线包一致' },
    }),
  }),
  arch: setting(arch.default('amd64'), {
    about: {
      en: 'the CPU architecture to assume before hosts are probed; each node gets the binaries for its actual architecture',
      zh: '尚未获知主机信息时假定的架构；各节点按自身架构获得程序',
    },
    mutability: 'never',
  }),
  etcd: etcd.prefault({}),
  endpoint: setting(endpoint, {
    about: {
      en: 'the highly available API endpoint: a VIP, an external load balancer, a node-local load balancer, or LVS',
      zh: 'API 的高可用方式：虚拟 IP、已有的负载均衡、每台 worker 上的负载均衡，或 LVS',
    },
  }),
  directors: setting(z.array(endpointHost, withFormat('list')).min(1, withFormat('filledList')).optional(), {
    about: {
      en: 'with `lvs`: the LVS director hosts, usually two and at most 8. They are not nodes: [LVS](reference/networking.md#lvs)',
      zh: '用于 `lvs`：运行 LVS 的主机，通常 2 台，最多 8 台。它们不是集群节点，见 [LVS](reference/networking.zh-CN.md#lvs)',
    },
    mutability: 'deploy',
  }),
  network: network.prefault({}),
  access,
  nodes: setting(z.array(nodeSpec, withFormat('list')).min(1, withFormat('filledList')), {
    about: {
      en: 'the nodes. A node added here joins on the next `barque apply`; `barque node remove` removes one',
      zh: '节点列表。新增的节点在下一次 `barque apply` 时加入；移除节点使用 `barque node remove`',
    },
  }),
  storage: storage.default({}),
  time: setting(time.schema, {
    about: {
      en: 'the time source: NTP servers, all masters, the first master, or the hosts’ existing configuration: [Time](reference/networking.md#time)',
      zh: '时间来源：NTP 服务器、所有 master、第一台 master，或保持主机现有的设置，见 [时间](reference/networking.zh-CN.md#时间)',
    },
    mutability: 'deploy',
  }),
  registry: setting(registry.optional(), {
    about: { en: 'a registry that the nodes try first for every image', zh: '节点拉取镜像时优先访问的镜像仓库' },
    aboutKind: {
      en: '`cluster`: on the masters, with all images of the bundle; `external`: your own',
      zh: '`cluster`：部署在 master 上，提供离线包中的全部镜像；`external`：已有的镜像仓库',
    },
    mutability: 'deploy',
  }),
  runtime: setting(runtimeSchema.optional(), {
    about: { en: 'the container runtime', zh: '容器运行时' },
    aboutKind: { en: 'the runtime’s type', zh: '容器运行时的类型' },
  }),
  packages: setting(packages.schema, {
    about: { en: 'OS packages from the bundle to install on every node', zh: '每个节点都要安装的操作系统软件包，来自离线包' },
    mutability: 'deploy',
  }),
  hardening: setting(hardeningSchema.optional(), {
    about: {
      en: 'the hardening level: [Hardening](handbook/security.md#hardening)',
      zh: '加固级别，见 [加固](handbook/security.zh-CN.md#加固)',
    },
    safeDefault: defaultHardening,
    mutability: 'reconfigure',
  }),
  encryptSecrets: setting(z.boolean().optional(), {
    about: {
      en: 'whether Secrets are encrypted in etcd and its snapshots, with a key in the vault; if omitted, a new cluster’s are, and an existing one keeps its setting. Always on with `strict`. An encryption configuration in `merge` takes precedence',
      zh: '是否用凭据库中的密钥加密 etcd 及其快照中的 Secret；未设置时新集群开启，已有集群保持原设置。`strict` 下始终开启。`merge` 中的加密配置优先',
    },
    safeDefault: true,
    mutability: 'reconfigure',
    form: {
      label: { en: 'Encrypt Secrets in etcd', zh: '加密 etcd 中的 Secret' },
      hint: {
        en: 'They are then encrypted in backups too. The key is in the vault and on the masters; a restore needs it.',
        zh: '备份中的 Secret 也随之加密。密钥保存在凭据库和 master 上，恢复时需要它。',
      },
      panel: 'hardening',
    },
  }),
  vrrpPeersOnly: setting(z.boolean().optional(), {
    about: {
      en: 'whether Keepalived accepts VRRP adverts only from its peers, so that no pod can take the VIP; if omitted, a new cluster’s does, and an existing one keeps its setting. Always on with `strict`',
      zh: 'Keepalived 是否只接受对端的 VRRP 通告，使 Pod 无法抢占虚拟 IP；未设置时新集群开启，已有集群保持原设置。`strict` 下始终开启',
    },
    safeDefault: true,
    mutability: 'reconfigure',
    form: {
      label: { en: 'Accept VRRP adverts only from peers', zh: '只接受对端的 VRRP 通告' },
      hint: {
        en: 'Otherwise one pod can make every host give up the VIP.',
        zh: '否则一个 Pod 就能让所有主机放弃虚拟 IP。',
      },
      panel: 'hardening',
    },
  }),
  apiServer: z
    .strictObject({
      extraSans: setting(z.array(addressOrName, withFormat('list')).default([]), {
        about: { en: 'additional SANs for the API server certificate', zh: 'API 证书中额外的名称和地址' },
        mutability: 'reconfigure',
        form: {
          label: { en: 'Additional SANs for the API server', zh: 'API server 证书的附加 SAN' },
          hint: {
            en: 'Comma-separated DNS names and IPs to add to the certificate, besides those of the masters and the endpoint',
            zh: '除 master 和 API 地址以外写入证书的域名和 IP，以逗号分隔',
          },
          draftField: 'extraSans',
        },
      }),
      auditLog: setting(z.boolean().optional(), {
        about: {
          en: 'whether each master keeps an audit log: 180 days, and 20 GB at most. Always on with `strict`',
          zh: '每台 master 是否保存审计日志：保留 180 天，最多 20 GB。`strict` 下始终开启',
        },
        mutability: 'reconfigure',
        form: {
          label: { en: 'Keep an audit log', zh: '保存审计日志' },
          hint: {
            en: 'Who did what through the API, for 180 days. It takes up to 20 GB on each master.',
            zh: '记录谁通过 API 做了什么，保留 180 天。每台 master 上最多占用 20 GB。',
          },
          panel: 'hardening',
        },
      }),
    })
    .prefault({}),
  oidc: setting(oidc.optional(), {
    about: {
      en: 'logins with the site’s OpenID Connect provider: [Single sign-on](reference/kubeconfigs.md#single-sign-on)',
      zh: '通过单位的 OpenID Connect 身份提供方登录，见 [单点登录](reference/kubeconfigs.zh-CN.md#单点登录)',
    },
    mutability: 'reconfigure',
  }),
  certificates: certificates.prefault({}),
  backup: setting(mapOrFalse(backup).optional(), {
    about: {
      en: 'scheduled etcd backups on the masters, or `false` for none; if omitted, a new cluster has them, and an existing one keeps its setting',
      zh: 'master 自动进行的 etcd 备份，`false` 为关闭；未设置时新集群开启，已有集群保持原设置',
    },
    safeDefault: {},
    mutability: 'deploy',
  }),
  drill: setting(drillBudget.optional(), {
    about: {
      en: 'the downtime budgets for the [failover drill](handbook/operations.md#failover-drill)',
      zh: '[故障切换测试](handbook/operations.zh-CN.md#故障切换测试)的中断上限',
    },
    mutability: 'operators-own',
  }),
  hooks: setting(hooks.optional(), {
    about: {
      en: 'your own scripts from the bundle, run as root on each new node: [Hooks](reference/applications.md#hooks)',
      zh: '离线包中的自定义脚本，以 root 身份在每个新节点上执行，见 [钩子脚本](reference/applications.zh-CN.md#钩子脚本)',
    },
    mutability: 'operators-own',
  }),
  /** An application that is removed from this list stays in the cluster. */
  applications: setting(z.array(application, withFormat('list')).default([]), {
    about: {
      en: 'applications to install from the bundle, in order: [Applications](reference/applications.md)',
      zh: '从离线包部署到集群的应用，按所列顺序进行，见 [应用](reference/applications.zh-CN.md)',
    },
    mutability: 'deploy',
  }),
  /** `auto` transfers from node to node if that saves at least half a minute at the measured bandwidth. */
  distribution: setting(z.enum(['auto', 'chain', 'direct']).default('auto'), {
    about: {
      en: 'how files are copied to the hosts: from your computer to each host (`direct`), from node to node (`chain`), or whichever is faster',
      zh: '文件的传输方式：从您的电脑直接发给每台主机（`direct`），或在节点之间依次传递（`chain`）；`auto` 自动选择较快的方式',
    },
    mutability: 'operators-own',
  }),
  firewall: setting(z.enum(['manage', 'leave']).default('manage'), {
    about: {
      en: '`manage`: Barque opens the required ports in host firewalls; `leave`: you open the ports that `barque ports` lists',
      zh: '`manage`：在主机防火墙上放行集群所需的流量；`leave`：由您按 `barque ports` 的清单自行放行',
    },
    mutability: 'deploy',
    form: {
      label: { en: 'Open the cluster’s ports in the host firewalls', zh: '在主机防火墙中放行集群所需的连接' },
      hint: {
        en: 'Opens only the required ports, without reloading the firewall. If you turn this off, open the ports manually before the deployment.',
        zh: '只放行所需的连接，不重载防火墙。如果不选，请在部署前由相关人员放行。',
      },
      checked: 'manage',
    },
  }),
  selinux: setting(z.enum(['keep', 'permissive']).default('keep'), {
    about: {
      en: '`keep`: leave the SELinux mode unchanged and label files according to its policy; `permissive`: set it to permissive. Only `keep` was tested, on a worker with Debian’s policy',
      zh: '`keep`：SELinux 保持现状，文件按其策略打标签；`permissive`：设为宽容模式。仅 `keep` 在使用 Debian 策略的 worker 上验证过',
    },
    mutability: 'deploy',
    form: {
      label: { en: 'Set SELinux to permissive', zh: '将 SELinux 设为宽容模式' },
      hint: {
        en: 'If this is off, the SELinux mode is unchanged, and files are labelled according to the policy. Only that was tested, on a worker with Debian’s policy.',
        zh: '如果不选，SELinux 保持现状，文件按其策略打标签。仅这种方式在使用 Debian 策略的 worker 上验证过。',
      },
      checked: 'permissive',
    },
  }),
  clones: setting(z.enum(['refuse', 'renew']).default('refuse'), {
    about: {
      en: 'what to do when a new host has the same machine-id as another node: `refuse` fails the preflight checks, `renew` generates a new ID',
      zh: '新主机的 machine-id 与其他节点相同时：`refuse` 视为阻断项，`renew` 为其重新生成',
    },
    mutability: 'operators-own',
    form: {
      label: { en: 'Give cloned hosts a new machine-id', zh: '为克隆的主机重新生成 machine-id' },
      hint: {
        en: 'DHCP leases, bond MAC addresses and software licences may depend on the machine-id.',
        zh: 'DHCP 分配的地址、bond 的 MAC 地址和软件许可可能依赖于它。',
      },
      checked: 'renew',
    },
  }),
  mutualTrust: setting(z.boolean().default(false), {
    about: { en: 'whether root on every node may log in to the others by SSH', zh: '是否允许各节点上的 root 通过 SSH 互相登录' },
    mutability: 'deploy',
    form: {
      label: { en: 'Allow root to log in between nodes over SSH', zh: '节点之间配置 root SSH 互信' },
      hint: {
        en: 'For manual administration. Root access to one node then grants root access to all nodes. The cluster does not need this.',
        zh: '供手工运维使用。启用后，任一节点的 root 都能登录所有节点；集群本身不需要。',
      },
    },
  }),
  /** Custom settings, merged last into the configuration files that Barque writes. */
  merge: merge.prefault({}),
});
/** The desired state of a cluster. It never contains secrets, only their names. */
export type ClusterSpec = z.infer<typeof clusterSpec>;

type Paths<T> = T extends readonly unknown[] | string | number | boolean | undefined
  ? never
  : string extends keyof T
    ? string
    : { [Key in keyof T & string]-?: Key | `${Key}.${Paths<T[Key]>}` }[keyof T & string];
/** The path of a setting in the spec or in a node: `network.nodePorts`, `labels`. */
export type SettingPath = Paths<ClusterSpec> | Paths<NodeSpec>;

/** The settings that only affect the local machine, and therefore take effect without an apply. */
export const localSettings = ({ drill }: ClusterSpec): Pick<ClusterSpec, 'drill'> => ({ ...(drill && { drill }) });
export const withoutLocalSettings = ({ drill: _local, ...applied }: ClusterSpec): ClusterSpec => applied;
