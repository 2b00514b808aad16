import type { KnownCause } from './known-cause.ts';

/** The server's certificate does not contain the address that was used. kubernetes/kubernetes#58921, kubernetes/kubeadm#3128. */
export const certificateNameMismatch: KnownCause = {
  id: 'certificate-for-others',
  source: 'TLS',
  pattern: /x509: certificate is valid for .{1,600}, not ([\w.:-]{1,253})/,
  messages: {
    en: (address = '') => ({
      what: `The server certificate is not valid for ${address}`,
      remedies: [
        `If clients should use ${address}, add it to the certificate’s SANs (\`extraSans\`) and renew the certificate`,
        'Otherwise, find out which other server is responding at this address',
      ],
    }),
    zh: (address = '') => ({
      what: `服务器证书不包含 ${address}`,
      remedies: [`如果客户端需要使用 ${address}，将其加入证书名称（\`extraSans\`）并续期`, '否则是其他服务在此地址应答：请查明'],
    }),
  },
};

/** The certificate is signed by another CA: files of two clusters were mixed. kubernetes/kubernetes#48282, labring/sealos#26. */
export const unknownAuthority: KnownCause = {
  id: 'other-authority',
  source: 'TLS',
  pattern: /x509: certificate signed by unknown authority/,
  messages: {
    en: () => ({
      what: 'The certificate is signed by an untrusted CA',
      remedies: [
        {
          cli: 'Compare the certificates on the masters (`barque certs list`): files from a previous cluster may remain',
          ui: 'Compare the masters’ certificates on the “Certificates” page: files from a previous cluster may remain',
        },
        'For a registry’s certificate, add its CA to the settings (`registry.ca`)',
      ],
    }),
    zh: () => ({
      what: '证书由不受信任的 CA 签发',
      remedies: [
        {
          cli: '比较各 master 上的证书（`barque certs list`）：可能残留着先前集群的文件',
          ui: '在“证书”页面比较各 master 上的证书：可能残留着先前集群的文件',
        },
        '如果是镜像仓库的证书，在配置中填写其 CA（`registry.ca`）',
      ],
    }),
  },
};

/** An admission webhook whose own pods do not run blocks every request that it must approve. kubernetes-sigs/kubebuilder#3052. */
export const webhookUnreachable: KnownCause = {
  id: 'webhook-unreachable',
  source: 'Kubernetes',
  pattern: /failed calling webhook \\{0,3}"([\w.-]{1,253})\\{0,3}"/,
  messages: {
    en: (name = '') => ({
      what: `Calls to the admission webhook ${name} fail, so objects cannot be created`,
      remedies: [
        'Check that the webhook’s pods are ready, and that the masters can reach them',
        'Or delete its webhook configuration until it works',
      ],
    }),
    zh: (name = '') => ({
      what: `调用准入 webhook ${name} 失败，导致无法创建对象`,
      remedies: ['检查其背后的 Pod 是否就绪，以及 master 能否访问它们', '或在其恢复前删除该 webhook 配置'],
    }),
  },
};

/**
 * The nodes that a pod may use have less left than it requests (kube-scheduler). Each may lack something else. What follows
 * `preemption` is about a cluster without the pods of lower priority.
 */
export const insufficientResources: KnownCause = {
  id: 'no-room-for-pod',
  source: 'Kubernetes',
  pattern:
    /^(?!.*Too many pods).*?nodes are available: (?:(?!preemption).){0,600}?\d Insufficient ([\w./-]{0,63}\w)(?:(?:(?!preemption).){0,600}?Insufficient ([\w./-]{0,63}\w))?(?:(?:(?!preemption).){0,600}?Insufficient ([\w./-]{0,63}\w))?/,
  messages: {
    en: (...resources) => ({
      what: `Each node that the pod may use has too little free ${resources.join(' or ')}`,
      remedies: [
        'Add a node, or add resources to an existing one',
        'Or lower the pod’s requests, or remove pods that are not needed',
      ],
    }),
    zh: (...resources) => ({
      what: `Pod 可用的每个节点都缺少空闲的 ${resources.join(' 或 ')}`,
      remedies: ['增加节点或提高节点配置', '或降低 Pod 的资源请求，或移除不需要的 Pod'],
    }),
  },
};

export const storageClassMissing: KnownCause = {
  id: 'storage-class-missing',
  source: 'Kubernetes',
  pattern: /storageclass(?:es)?\.storage\.k8s\.io \\?"([\w.-]{1,253})\\?" not found/,
  messages: {
    en: (name = '') => ({
      what: `A PersistentVolumeClaim requests the StorageClass ${name}, which does not exist`,
      remedies: ['Set an existing StorageClass in the application’s values, or create the missing StorageClass'],
    }),
    zh: (name = '') => ({
      what: `PersistentVolumeClaim 请求的 StorageClass ${name} 在集群中不存在`,
      remedies: ['在应用的 values 中改用集群已有的 StorageClass，或创建该 StorageClass'],
    }),
  },
};

/** A kubeadm cluster has no StorageClass, and most charts expect a default one. */
export const claimUnbound: KnownCause = {
  id: 'claim-unbound',
  source: 'Kubernetes',
  pattern:
    /pod has unbound (?:immediate )?PersistentVolumeClaims|PersistentVolumeClaim is not bound|no persistent volumes available for this claim|didn't find available persistent volumes to bind/,
  messages: {
    en: () => ({
      what: 'A pod is Pending: its PersistentVolumeClaim is unbound',
      remedies: [
        'Give the cluster a default StorageClass: add `local-path` or `nfs` to `applications`',
        'If a default StorageClass exists, check the claim’s events: `kubectl describe pvc --all-namespaces`',
      ],
    }),
    zh: () => ({
      what: 'Pod 在等待：其 PersistentVolumeClaim 没有绑定卷',
      remedies: [
        '为集群提供默认 StorageClass：在 `applications` 中添加 `local-path` 或 `nfs`',
        '如果已有默认 StorageClass，请在 PVC 的事件中查看原因：`kubectl describe pvc --all-namespaces`',
      ],
    }),
  },
};

/** CrashLoopBackOff. The reason is in its own log. coredns/coredns#3662. */
export const containerCrashes: KnownCause = {
  id: 'container-crashes',
  source: 'kubelet',
  pattern: /restarting failed container=([\w.-]{1,63}) pod=(\w[\w.-]{0,252})_/,
  messages: {
    en: (container = '', pod = '') => ({
      what: `The container ${container} keeps crashing`,
      remedies: [`Check the container’s last log lines (pod ${pod})`],
    }),
    zh: (container = '', pod = '') => ({
      what: `容器 ${container} 反复退出`,
      remedies: [`在 Pod ${pod} 的日志中查看其最后的输出`],
    }),
  },
  commands: (...[, pod = '']) => [`tail -n 30 /var/log/pods/*_${pod}_*/*/*.log`],
};

/**
 * Taints keep a pod off all nodes, and nothing else does. Newer schedulers do not name them, so they may be anyone's.
 * kubernetes-sigs/kubespray#9989.
 */
export const untoleratedNodeTaint: KnownCause = {
  id: 'no-node-for-pod',
  source: 'Kubernetes',
  pattern:
    /^(?!.*(?:Insufficient|Too many pods|node\(s\) (?!had untolerated|were unschedulable))).*?untolerated taint(?: \{node\.kubernetes\.io\/(not-ready|unreachable|disk-pressure|memory-pressure|network-unavailable)|\(s\))/,
  messages: {
    en: (taint = '') => ({
      what: `Pods are Pending: every node has a taint that they do not tolerate${taint && `, such as ${taint}`}`,
      remedies: [
        ...(taint === '' ? ['List the taints: `kubectl describe nodes`. Tolerate or remove those that you have set'] : []),
        {
          cli: 'Kubernetes taints a node that is unhealthy or cordoned: check with `barque status`',
          ui: 'Kubernetes taints a node that is unhealthy or cordoned: check the “Nodes” page',
        },
      ],
    }),
    zh: (taint = '') => ({
      what: `Pod 在等待：每个节点都有它不容忍的污点${taint && `，例如 ${taint}`}`,
      remedies: [
        ...(taint === '' ? ['用 `kubectl describe nodes` 查看污点；对自行设置的污点，添加容忍度或将其移除'] : []),
        {
          cli: '节点异常或被封锁时，Kubernetes 会为其添加污点：用 `barque status` 检查',
          ui: '节点异常或被封锁时，Kubernetes 会为其添加污点：请查看“节点”页面',
        },
      ],
    }),
  },
};

/** There is no route to an address: the host is off, or a firewall rejects the packets. etcd-io/etcd#10897. */
export const noRouteToHost: KnownCause = {
  id: 'no-way-to-host',
  source: 'TCP',
  // not a proxy's address
  pattern: /^(?!.*(?:proxyconnect|socks connect)).*?(?:dial tcp ([\d.]{7,15}):(\d{1,5}): connect: no route to host)/,
  messages: {
    en: (address = '', port = '') => ({
      what: `${address} is unreachable on port ${port}: the host is down, or a firewall rejects the connection`,
      remedies: [
        `Check that ${address} is up`,
        `Open port ${port} between the hosts; firewalld causes this error when it rejects a connection`,
      ],
    }),
    zh: (address = '', port = '') => ({
      what: `无法访问 ${address} 的端口 ${port}：主机关机，或被防火墙拒绝`,
      remedies: [`检查 ${address} 是否在运行`, `允许主机之间访问端口 ${port}；firewalld 的拒绝正是这种表现`],
    }),
  },
  commands: () => ['systemctl status firewalld', 'firewall-cmd --list-all'],
};

/** An address does not answer at all, for example because a firewall drops the packets. kubernetes/website#46015. */
export const connectionTimedOut: KnownCause = {
  id: 'host-silent',
  source: 'TCP',
  // not a proxy's address
  pattern: /^(?!.*(?:proxyconnect|socks connect)).*?(?:dial tcp ([\d.]{7,15}):(\d{1,5}): i\/o timeout)/,
  messages: {
    en: (address = '', port = '') => ({
      what: `Connection to ${address} on port ${port} timed out: a firewall drops the traffic, or the host is down`,
      remedies: [`Open port ${port} between the hosts`],
    }),
    zh: (address = '', port = '') => ({
      what: `${address} 的端口 ${port} 无应答：被防火墙丢弃，或主机关机`,
      remedies: [`允许主机之间访问端口 ${port}`],
    }),
  },
};

/** A host answers, but no process listens on the port. microsoft/pai#5648. */
export const connectionRefused: KnownCause = {
  id: 'nothing-listens',
  source: 'TCP',
  // neither a proxy's address nor kubeadm's own check of a component
  pattern:
    /^(?!.*(?:proxyconnect|socks connect|check failed at)).*?(?:dial tcp ([\d.]{7,15}):(\d{1,5}): connect: connection refused)/,
  messages: {
    en: (address = '', port = '') => ({
      what: `Connection refused by ${address} on port ${port}`,
      remedies: [
        'Check why the component on that port is not running: the API server (6443), etcd (2379) or the kubelet (10248)',
      ],
    }),
    zh: (address = '', port = '') => ({
      what: `${address} 的端口 ${port} 拒绝连接`,
      remedies: ['查明本应在此运行的程序为何未运行：6443 是 API，2379 是 etcd，10248 是 kubelet'],
    }),
  },
};

/** A request timed out. Another line may say which. etcd-io/etcd#12368. */
export const deadlineExceeded: KnownCause = {
  id: 'no-answer-in-time',
  source: 'TCP',
  pattern: /context deadline exceeded|Client\.Timeout exceeded/,
  messages: {
    en: () => ({
      what: 'A request timed out',
      remedies: ['Find the target of the request in the preceding log lines, and check that it is running and reachable'],
    }),
    zh: () => ({ what: '未能及时收到应答', remedies: ['在其之前的输出中查看请求的对象，以及它是否在运行、能否访问'] }),
  },
};
