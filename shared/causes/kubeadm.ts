import type { KnownCause } from './known-cause.ts';

// Known causes of kubeadm failures: a pattern in the log output, with its explanation and remedies.

/** The remedies for an invalid flag or feature gate. It comes from the spec's `merge` overrides, or from a file on the host. */
const mergeRemedies = {
  en: [
    'Find the flag or feature gate under `merge` in the cluster spec, and remove or correct it',
    'For the kubelet, also check `KUBELET_EXTRA_ARGS` in `/etc/default/kubelet` and `/etc/sysconfig/kubelet`',
  ],
  zh: [
    '在配置的 `merge` 中查找，并删除或更正',
    '对于 kubelet，还需查看 `/etc/default/kubelet` 和 `/etc/sysconfig/kubelet` 中的 `KUBELET_EXTRA_ARGS`',
  ],
};

const grepCommands = (name = ''): string[] => [
  `grep -rsn -e '${name}' /etc/default/kubelet /etc/sysconfig/kubelet /etc/systemd/system/kubelet.service.d /var/lib/kubelet/kubeadm-flags.env /var/lib/kubelet/config.yaml /etc/kubernetes/manifests`,
];

/** A component does not know one of its flags. The second alternative is etcd's wording. */
export const unknownFlag: KnownCause = {
  id: 'unknown-flag',
  source: 'Kubernetes',
  pattern: /(?:unknown flag: --|flag provided but not defined: --?)(\w[\w-]{0,80})/,
  messages: {
    en: (flag = '') => ({ what: `This version of the component has no flag --${flag}`, remedies: mergeRemedies.en }),
    zh: (flag = '') => ({ what: `该版本的组件没有 --${flag} 参数`, remedies: mergeRemedies.zh }),
  },
  commands: (flag = '') => grepCommands(`--${flag}`),
};

export const unknownGate: KnownCause = {
  id: 'unknown-gate',
  source: 'Kubernetes',
  pattern:
    /(?:unrecognized feature(?: gate|-gate key)|feature.gates.{0,20}unrecognized key): \\?"?(\w{1,80})|\b(\w{1,80}) is not a valid feature name/,
  messages: {
    en: (gate = '') => ({ what: `This version of Kubernetes has no feature gate ${gate}`, remedies: mergeRemedies.en }),
    zh: (gate = '') => ({ what: `该版本的 Kubernetes 没有特性门控 ${gate}`, remedies: mergeRemedies.zh }),
  },
  commands: grepCommands,
};

export const lockedGate: KnownCause = {
  id: 'locked-gate',
  source: 'Kubernetes',
  pattern: /cannot set feature gate (\w{1,80}) to \w{4,5}, feature is locked to (true|false)/,
  messages: {
    en: (gate = '', value = '') => ({
      what: `In this version of Kubernetes the feature gate ${gate} is locked to ${value}`,
      remedies: mergeRemedies.en,
    }),
    zh: (gate = '', value = '') => ({
      what: `该版本的 Kubernetes 已将特性门控 ${gate} 锁定为 ${value}`,
      remedies: mergeRemedies.zh,
    }),
  },
  commands: grepCommands,
};

export const unknownAdmissionPlugin: KnownCause = {
  id: 'unknown-admission-plugin',
  source: 'Kubernetes',
  pattern: /admission-(?:plugins|control) plugin \\?"(\w{1,80})\\?" is unknown|[Uu]nknown admission plugin: (\w{1,80})/,
  messages: {
    en: (plugin = '') => ({
      what: `This version of Kubernetes has no admission plugin ${plugin}`,
      remedies: ['Remove the plugin from `merge.kubeadm.cluster.apiServer.extraArgs`'],
    }),
    zh: (plugin = '') => ({
      what: `该版本的 Kubernetes 没有准入插件 ${plugin}`,
      remedies: ['将其从 `merge.kubeadm.cluster.apiServer.extraArgs` 中删除'],
    }),
  },
};

/**
 * The host has fewer processors or less memory than kubeadm requires for a master (NumCPU and Mem in
 * cmd/kubeadm/app/preflight/checks.go).
 */
export const hostTooSmall: KnownCause = {
  id: 'too-small',
  source: 'kubeadm',
  pattern:
    /\[ERROR (?:NumCPU|Mem)\]: the (?:number of available CPUs|system RAM) .{1,60} is less than the (?:required|minimum) (\d{1,6}(?: MB)?)/,
  messages: {
    en: (minimum = '') => ({
      what: `The host does not meet the minimum requirements for a master: ${minimum}`,
      remedies: ['Add CPUs or memory to the host, or use another host as a master'],
    }),
    zh: (minimum = '') => ({
      what: `主机配置过低，不能作为 master：至少需要 ${minimum}`,
      remedies: ['增加主机的 CPU 或内存，或改用其他主机作为 master'],
    }),
  },
};

/** Files of an earlier cluster. kubernetes/kubeadm#3013. */
export const residualClusterFiles: KnownCause = {
  id: 'cluster-leftovers',
  source: 'kubeadm',
  pattern: /\[ERROR (?:File|Dir)Available-[^\]]{1,200}\]: (\/[\w.\/-]{1,200}) (?:already exists|is not empty)/,
  messages: {
    en: (path = '') => ({
      what: `The host belonged to a previous cluster: ${path} still exists`,
      remedies: [
        'Make sure the previous cluster is no longer needed: its data is on this host',
        'Then reset the host with the tool that installed that cluster (`kubeadm reset`), and resume the run',
      ],
    }),
    zh: (path = '') => ({
      what: `主机曾属于其他集群：${path} 仍然存在`,
      remedies: ['确认已无人使用该集群；其数据仍在此主机上', '然后按其安装工具的方法重置主机（`kubeadm reset`），再继续运行'],
    }),
  },
};

/** The cluster already has a Ready node with this name. kubernetes/kubernetes#89512 and #81056. */
export const nodeNameTaken: KnownCause = {
  id: 'name-taken',
  source: 'kubeadm',
  pattern: /a Node with name "([\w.-]{1,253})" and status "Ready" already exists in the cluster/,
  messages: {
    en: (name = '') => ({
      what: `A node named ${name} already exists in the cluster`,
      remedies: ['Give this host a different name (`hostname`): node names must be unique'],
    }),
    zh: (name = '') => ({
      what: `集群中已有名为 ${name} 的节点`,
      remedies: ['为此主机另取名称（`hostname`）：节点名称必须唯一'],
    }),
  },
};

/**
 * The bootstrap token has expired, or the controller manager has not signed cluster-info with it. See
 * kubernetes/kubeadm#668 and kubernetes/kubernetes#109233.
 */
export const tokenExpired: KnownCause = {
  id: 'token-expired',
  source: 'kubeadm',
  pattern:
    /(?:could not find a JWS signature in the cluster-info ConfigMap|there is no JWS signed token in the cluster-info ConfigMap)/i,
  messages: {
    en: () => ({
      what: 'The bootstrap token used for the join is invalid or expired',
      remedies: [
        'Resume the run: it joins with a new token',
        'If it happens again, check that `kube-controller-manager` is running on the masters: it signs the tokens',
      ],
    }),
    zh: () => ({
      what: '此次加入所用的引导令牌无效或已过期',
      remedies: [
        '继续运行：会使用新令牌加入',
        '如果再次发生，检查各 master 上的 `kube-controller-manager` 是否在运行：令牌由它签名',
      ],
    }),
  },
};

/** kubeadm gave up promoting the new member. Every join logs the same words as warnings while it waits. kubernetes/kubeadm#2997. */
export const etcdLearnerStuck: KnownCause = {
  id: 'etcd-learner-stuck',
  source: 'kubeadm',
  pattern:
    /error (?:execution phase|creating local etcd static pod).{1,400}can only promote a learner member|^etcdserver: can only promote a learner member/,
  messages: {
    en: () => ({
      what: 'The new etcd member did not start, or cannot reach the other members',
      remedies: [
        'Check the etcd log on the joining master',
        'Open port 2380 between the masters in both directions, then resume the run',
      ],
    }),
    zh: () => ({
      what: '新的 etcd 成员未能启动，或无法连接其他成员',
      remedies: ['查看正在加入的 master 上 etcd 的日志', '允许各 master 之间双向访问端口 2380，然后继续运行'],
    }),
  },
  commands: () => ['tail -n 30 /var/log/pods/kube-system_etcd-*/etcd/*.log'],
};

/** No master can join while a listed member of etcd is unreachable. weaveworks/wksctl#284, kubernetes/kubeadm#1432. */
export const etcdMemberDead: KnownCause = {
  id: 'etcd-member-dead',
  source: 'kubeadm',
  pattern: /etcd cluster is not healthy(?:: .{0,200}?dial tcp ([\d.]{7,15}):)?/,
  messages: {
    en: (address = '') => ({
      what: `An etcd member is down${address ? `: ${address}` : ''}`,
      remedies: [
        'Start the unreachable master, or remove its node from the cluster',
        'Then resume the run: no master can join until all members are healthy',
      ],
    }),
    zh: (address = '') => ({
      what: `有 etcd 成员已失效${address ? `：${address}` : ''}`,
      remedies: ['启动失联的 master，或将该节点从集群中移除', '然后继续运行：所有成员健康之前，新的 master 无法加入'],
    }),
  },
};

/** The kubelet did not become healthy in time. The reason is in its log. kubernetes/kubeadm#2693. */
export const kubeletUnhealthy: KnownCause = {
  id: 'kubelet-unhealthy',
  source: 'kubeadm',
  pattern:
    /\[kubelet-check\] The kubelet is not healthy after|failed while waiting for the kubelet to start|The HTTP call equal to 'curl -sSL http:\/\/\S{1,60}\/healthz' returned error/,
  messages: {
    en: () => ({ what: 'The kubelet fails to start', remedies: ['Check the kubelet’s log for the cause'] }),
    zh: () => ({ what: 'kubelet 未能启动', remedies: ['在其日志中查找原因'] }),
  },
  commands: () => ['journalctl --unit kubelet --lines 100 --no-pager'],
};

/**
 * The kubelet runs, but a component of the control plane does not start. The reason is in the log of its container.
 * kubernetes/kubeadm#2693.
 */
export const controlPlaneUnhealthy: KnownCause = {
  id: 'control-plane-silent',
  source: 'kubeadm',
  pattern:
    /^\s{0,8}timed out waiting for the condition|error execution phase wait-control-plane.{1,200}timed out waiting for the condition|failed while waiting for the control plane to start(?::.{0,1500}?(kube-apiserver) check failed|: \[?(kube-[a-z-]{1,30}) check failed)?|\[api-check\] The API server is not healthy after|\[control-plane-check\] (kube-[a-z-]{1,30}) is not healthy after/,
  messages: {
    en: (component = '') => ({
      what: `${component || 'A control plane component'} fails to start`,
      remedies: ['Check the exit status and last log lines of the component’s container'],
    }),
    zh: (component = '') => ({
      what: `${component || '控制平面组件'} 未能启动`,
      remedies: ['查看其容器如何退出，以及最后的输出'],
    }),
  },
  commands: () => ['ls -t /var/log/pods/kube-system_*/*/*.log | head', 'journalctl --unit kubelet --lines 100 --no-pager'],
};
