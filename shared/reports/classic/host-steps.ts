import { etcdctlAccess } from '../../cluster/health/etcd.ts';
import { etcdFiles } from '../../spec/etcd-files.ts';
import { apiPort } from '../../spec/resolve.ts';
import { modules } from '../../templates/modules.ts';
import { balancedPort } from './haproxy.ts';
import { kubeadmFile, namesFile } from './host-files.ts';
import { type ProcedureStep, sshCommand } from './step.ts';
import { type ClassicSite, versions } from './site.ts';

const openFirewall = (...rules: readonly string[]): string[] => [
  'if systemctl --quiet is-active firewalld; then',
  ...rules.map((rule) => `  firewall-cmd --permanent ${rule}`),
  '  firewall-cmd --reload',
  'fi',
];

/**
 * Steps 1 to 10 of the "classic" procedure, a manual installation with Docker and an early kubeadm: the hosts, their
 * certificates and etcd.
 */
export function buildHostSteps({ spec, nodes, masters, firstMaster }: ClassicSite): readonly ProcedureStep[] {
  const { arch, network, certificates } = spec;
  const { directory, ca, server, peer, client } = etcdFiles(spec);
  const { kubernetes, cni, docker, etcd, flannel, helm } = versions;
  const names = nodes.map(({ hostname }) => hostname).join(' ');
  const members = masters.map(({ nodeAddress }) => `https://${nodeAddress}:2379`).join(',');
  const archives = [`etcd-v${etcd}-linux-${arch}.tar.gz`, `helm-v${helm}-linux-${arch}.tar.gz`] as const;
  const images = [
    ...['apiserver', 'controller-manager', 'scheduler', 'proxy'].map((name) => `k8s.gcr.io/kube-${name}-${arch}:v${kubernetes}`),
    ...['kube-dns', 'sidecar', 'dnsmasq-nanny'].map((name) => `k8s.gcr.io/k8s-dns-${name}-${arch}:1.14.8`),
    `k8s.gcr.io/pause-${arch}:3.1`,
    `quay.io/coreos/flannel:v${flannel}-${arch}`,
    `gcr.io/kubernetes-helm/tiller:v${helm}`,
  ].join(' ');
  return [
    {
      title: { en: 'Hosts file', zh: 'hosts 文件' },
      text: {
        en: 'Copy each host’s files to that host, overwriting files of the same name. Then add all node names to /etc/hosts, because etcd must resolve them.',
        zh: '将全部文件复制到各主机（会覆盖同名文件），并把所有节点的名称加入 /etc/hosts。etcd 需要这些名称。',
      },
      work: [
        {
          // archive only files, not directories: tar would apply the copy's mode to /etc
          lines: nodes.map((node) => {
            const files = `(cd hosts/${node.name} && find . -type f | tar -cf - -T -)`;
            return `${files} | ${sshCommand(node, 'tar --no-same-owner -C / -xpf -')}`;
          }),
        },
        // the sed command adds a trailing newline if the file has none
        { on: nodes, lines: ["sed -i '$a\\' /etc/hosts", `grep -vxFf /etc/hosts ${namesFile} >>/etc/hosts || true`] },
      ],
      check: { on: nodes, lines: ['hostname', `getent hosts ${names}`] },
      expected: {
        en: 'The host name used in this guide, and an address for every node.',
        zh: '主机名与本文一致，且每个节点都有地址。',
      },
    },
    {
      title: { en: 'SELinux', zh: 'SELinux' },
      text: {
        en: 'Disable SELinux: this kubelet version does not fully support it.',
        zh: '关闭 SELinux：该版本的 kubelet 尚未完全支持。',
      },
      work: [
        {
          on: nodes,
          lines: [
            'if [ -f /etc/selinux/config ]; then',
            '  setenforce 0 || true',
            "  sed -i 's/^SELINUX=.*/SELINUX=disabled/' /etc/selinux/config",
            'fi',
          ],
        },
      ],
      check: { on: nodes, lines: ['cat /sys/fs/selinux/enforce || true'] },
      expected: { en: 'The output is 0, or a file-not-found error.', zh: '输出 0，或提示文件不存在。' },
    },
    {
      title: { en: 'Kernel settings and swap', zh: '内核参数与 swap' },
      text: {
        en: 'iptables must see bridged traffic, and the kubelet does not start with swap enabled.',
        zh: '让 iptables 处理网桥流量；启用 swap 时 kubelet 无法启动。',
      },
      work: [
        {
          on: nodes,
          lines: [
            `modprobe -a ${modules.join(' ')}`,
            'sysctl --system',
            'swapoff -a',
            "sed -i -E '/noauto/!s/^\\s*[^#[:space:]]\\S*\\s+\\S+\\s+swap\\s+\\S+/&,noauto/' /etc/fstab",
          ],
        },
      ],
      check: { on: nodes, lines: ['sysctl net.bridge.bridge-nf-call-iptables net.bridge.bridge-nf-call-ip6tables'] },
      expected: { en: 'Both sysctl values are 1.', zh: '两项均为 1。' },
    },
    {
      title: { en: 'Firewall', zh: '防火墙' },
      text: {
        en: 'Allow etcd, Kubernetes, Flannel (UDP 8472) and VRRP traffic. A firewall other than firewalld needs the same rules.',
        zh: '放行 etcd、Kubernetes、Flannel（UDP 8472）和 VRRP。若使用 firewalld 以外的防火墙，请设置相同的规则。',
      },
      work: [
        {
          on: nodes,
          lines: openFirewall(
            ...['10250/tcp', '8472/udp', `${network.nodePorts}/tcp`].map((port) => `--add-port=${port}`),
            `--zone=trusted --add-source=${network.podSubnet}`,
          ),
        },
        {
          on: masters,
          lines: openFirewall(
            ...[apiPort(spec), balancedPort, '2379-2380', '10251-10252'].map((port) => `--add-port=${port}/tcp`),
            `--add-rich-rule='rule protocol value="vrrp" accept'`,
          ),
        },
      ],
      check: { on: nodes, lines: ['firewall-cmd --list-all || true'] },
      expected: {
        en: 'These ports are listed, or firewalld is reported as not running.',
        zh: '列出上述端口，或提示 firewalld 未运行。',
      },
    },
    {
      title: { en: 'Docker, kubeadm, kubelet and kubectl', zh: 'Docker、kubeadm、kubelet 和 kubectl' },
      text: {
        en: `Populate \`packages/\` on a machine with internet access. It needs the RPM packages docker-ce ${docker}, kubelet, kubeadm and kubectl ${kubernetes}, kubernetes-cni ${cni}, keepalived and haproxy, with all their dependencies; ${archives.join(' and ')}; kube-flannel.yml of Flannel v${flannel}; and the images: \`docker save -o packages/images.tar ${images}\``,
        zh: `在有外网的机器上准备 \`packages/\`，其中需要：RPM 软件包 docker-ce ${docker}，kubelet、kubeadm、kubectl ${kubernetes}，kubernetes-cni ${cni}，keepalived 和 haproxy，以及它们的全部依赖；${archives.join('、')}；Flannel v${flannel} 的 kube-flannel.yml；以及镜像：\`docker save -o packages/images.tar ${images}\``,
      },
      work: [
        { lines: nodes.map((node) => `tar -cf - packages | ${sshCommand(node, 'tar --no-same-owner -C /root -xf -')}`) },
        {
          on: nodes,
          lines: [
            // yum fails if all of them are installed already
            "yum install -y --disablerepo='*' /root/packages/*.rpm || rpm -q docker-ce kubelet kubeadm kubectl",
            'systemctl daemon-reload',
            'systemctl enable docker kubelet',
            'systemctl restart docker kubelet',
            'docker load -i /root/packages/images.tar',
          ],
        },
      ],
      check: {
        on: nodes,
        lines: ['docker --version', 'kubelet --version', 'kubeadm version -o short', 'kubectl version --client --short'],
      },
      expected: {
        en: `Docker ${docker}, and v${kubernetes} for kubeadm, kubelet and kubectl.`,
        zh: `Docker ${docker}，其余三项均为 v${kubernetes}。`,
      },
    },
    {
      title: { en: 'cgroup driver', zh: 'cgroup 驱动' },
      text: {
        en: 'Docker and the kubelet must use the same cgroup driver. The files from step 1 set it to systemd. CentOS’s `docker` package also sets the driver, and Docker fails to start if /etc/docker/daemon.json sets it too. If you use that package, delete daemon.json.',
        zh: 'Docker 与 kubelet 必须一致，第 1 步的文件已设为 systemd。CentOS 自带的 `docker` 软件包也会设置该项，与 /etc/docker/daemon.json 重复时无法启动：使用该软件包时请删除此文件。',
      },
      work: [],
      check: {
        on: nodes,
        lines: ["docker info 2>/dev/null | grep 'Cgroup Driver'", 'systemctl cat kubelet | grep cgroup-driver'],
      },
      expected: {
        en: 'The cgroup driver is systemd for Docker and the kubelet. If the kubelet has several lines, the last one applies.',
        zh: 'systemd；kubelet 以最后一行为准。',
      },
    },
    {
      title: { en: 'Certificates', zh: '证书' },
      text: {
        en: `Barque generated the certificates (cfssl is not needed), and step 1 copied them to the hosts. They are valid for ${certificates.validity.leaves} days; certificates that kubeadm issues are valid for one year.`,
        zh: `已由 Barque 生成（代替 cfssl），并在第 1 步复制到主机。有效期为 ${certificates.validity.leaves} 天；kubeadm 生成的证书有效期为一年。`,
      },
      work: [{ on: masters, lines: [`chmod 700 ${directory}`] }],
      check: {
        on: masters,
        lines: [`openssl verify -CAfile ${ca} ${[server, peer, client].map(({ certificate }) => certificate).join(' ')}`],
      },
      expected: { en: 'OK for all three certificates.', zh: '三项均为 OK。' },
    },
    {
      title: { en: 'SSH between the nodes', zh: '节点间 SSH 互信' },
      text: { en: 'Lets root on each node log in to all other nodes.', zh: '各节点的 root 可免密登录其他节点。' },
      work: [
        { on: nodes, lines: ["[ -f /root/.ssh/id_rsa ] || ssh-keygen -q -t rsa -N '' -f /root/.ssh/id_rsa"] },
        {
          lines: [
            '{',
            ...nodes.map((node) => `  ${sshCommand(node, 'cat /root/.ssh/id_rsa.pub')}`),
            '} >authorized_keys',
            ...nodes.map((node) => `${sshCommand(node, 'tee -a /root/.ssh/authorized_keys')} <authorized_keys >/dev/null`),
          ],
        },
      ],
      check: {
        on: nodes,
        lines: nodes.map(
          ({ port, hostname }) => `ssh -o BatchMode=yes -o StrictHostKeyChecking=no -p ${port} ${hostname} hostname`,
        ),
      },
      expected: { en: 'The names of all nodes.', zh: '输出所有节点的名称。' },
    },
    {
      title: { en: 'etcd', zh: 'etcd' },
      text: {
        en: `Run etcd ${etcd} on all masters. etcd responds once a quorum of members is running.`,
        zh: `在所有 master 上运行 etcd ${etcd}。多数成员启动后才会应答。`,
      },
      work: [
        {
          on: masters,
          lines: [
            `tar -xzf /root/packages/${archives[0]} -C /usr/bin --strip-components=1 --wildcards '*/etcd' '*/etcdctl'`,
            'systemctl daemon-reload',
            'systemctl enable etcd',
            'systemctl restart etcd',
          ],
        },
      ],
      check: {
        on: [firstMaster],
        lines: [
          `ETCDCTL_API=3 etcdctl ${etcdctlAccess({ ca, ...client }, members).join(' ')} --command-timeout=30s endpoint health`,
        ],
      },
      expected: { en: 'Every member is healthy.', zh: '所有成员均为 healthy。' },
    },
    {
      title: { en: 'kubeadm configuration', zh: 'kubeadm 配置' },
      text: {
        en: `Each master has its own ${kubeadmFile}. Only advertiseAddress differs.`,
        zh: `每台 master 各有一份 ${kubeadmFile}，仅 advertiseAddress 不同。`,
      },
      work: [],
      check: { on: masters, lines: [`grep advertiseAddress ${kubeadmFile}`] },
      expected: { en: "The master's own address.", zh: '该 master 自己的地址。' },
    },
  ];
}
