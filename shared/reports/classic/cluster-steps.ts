import { apiPort } from '../../spec/resolve.ts';
import { balancedPort } from './haproxy.ts';
import { kubeadmFile } from './host-files.ts';
import { nicPlaceholder } from './keepalived.ts';
import { type ProcedureStep, sshCommand } from './step.ts';
import { type ClassicSite, versions } from './site.ts';

/**
 * Flannel finds its NIC by the node's address (the kubelet's `--node-ip`), because a NIC may have another name on another host.
 * Without `--iface` it takes the NIC of the default route.
 */
const installFlannel = (podSubnet: string): string[] => [
  `sed -e 's|"Network": ".*"|"Network": "${podSubnet}"|' \\`,
  "  -e 's/^\\( *\\)- --kube-subnet-mgr$/&\\n\\1- --iface=$(NODE_IP)/' \\",
  "  -e 's/^\\( *\\)env:$/&\\n\\1- { name: NODE_IP, valueFrom: { fieldRef: { fieldPath: status.hostIP } } }/' \\",
  '  /root/packages/kube-flannel.yml | kubectl apply -f -',
];

/** A command that waits until all these nodes are Ready, and fails after five minutes. kubectl 1.10 has no `wait`. */
const waitUntilReady = ({ length }: readonly unknown[]): string =>
  `timeout 300 sh -c 'until [ "$(kubectl get nodes --no-headers | grep -cw Ready)" -ge ${length} ]; do sleep 2; done'`;

/**
 * Steps 11 to 17 of the "classic" procedure, a manual installation guide for Kubernetes 1.10: the cluster, its add-ons and its
 * VIP. In the commands, `$card` is the NIC.
 */
export function buildClusterSteps({ spec, nodes, masters, firstMaster, workers, vip }: ClassicSite): readonly ProcedureStep[] {
  const url = `https://${vip.address}:${apiPort(spec)}`;
  const replaceServer = `'s|server: .*|server: ${url}|'`;
  return [
    {
      title: { en: 'kubeadm init', zh: 'kubeadm init' },
      text: {
        en: 'Run kubeadm init on all masters; they share one CA. The output ends with the join command for workers, with its token. `kubeadm reset` reverts a failed init and also deletes the certificates: repeat steps 1 and 9 afterwards.',
        zh: '在所有 master 上执行，它们使用同一个 CA。输出末尾是 worker 加入集群的命令（含令牌）。失败时可用 `kubeadm reset` 撤销；它也会删除证书，之后需重做第 1 步和第 9 步。',
      },
      work: [
        {
          on: masters,
          lines: [
            `kubeadm init --config ${kubeadmFile}`,
            'mkdir -p "$HOME/.kube"',
            'cp /etc/kubernetes/admin.conf "$HOME/.kube/config"',
            'chown "$(id -u):$(id -g)" "$HOME/.kube/config"',
          ],
        },
        {
          on: [firstMaster],
          lines: masters
            .filter(({ worker }) => worker)
            .map(({ hostname }) => `kubectl taint node ${hostname} node-role.kubernetes.io/master-`),
        },
      ],
      check: { on: [firstMaster], lines: ['kubectl get nodes'] },
      expected: {
        en: 'All masters are listed. They are NotReady until step 12.',
        zh: '列出所有 master；完成第 12 步前状态为 NotReady。',
      },
    },
    {
      title: { en: 'Pod network (Flannel)', zh: 'Pod 网络（Flannel）' },
      text: {
        en: 'On a host with more than one NIC, `--iface` makes Flannel use the NIC with the node address. Calico, Canal or Weave Net can be used instead, if podSubnet in the kubeadm configuration matches their pod CIDR.',
        zh: '主机有多块网卡时，`--iface` 让 Flannel 使用节点地址所在的网卡。也可改用 Calico、Canal 或 Weave Net，但 kubeadm 配置中的 podSubnet 须与其一致。',
      },
      work: [{ on: [firstMaster], lines: installFlannel(spec.network.podSubnet) }],
      check: {
        on: [firstMaster],
        lines: [waitUntilReady(masters), 'kubectl -n kube-system get pods -o wide', 'kubectl get nodes'],
      },
      expected: {
        en: 'All masters are Ready, and soon afterwards all pods are Running.',
        zh: '所有 master 均为 Ready，随后所有 Pod 均为 Running。',
      },
    },
    {
      title: { en: 'If pods cannot reach each other', zh: 'Pod 之间不通时' },
      text: {
        en: 'Do this only if pods cannot reach each other; conflicting iptables rules may be the cause. This flushes all rules, including custom ones, and restarts Docker and the kubelet, which recreate their own rules.',
        zh: '仅在此时执行：可能是 iptables 规则冲突。以下命令会清空全部规则（包括现场自行添加的），并重启 Docker 和 kubelet 以重新生成所需规则。',
      },
      work: [
        {
          on: nodes,
          lines: [
            // reset the policies first: once the rules are flushed, a DROP policy would cut this connection
            ...['INPUT', 'FORWARD', 'OUTPUT'].map((chain) => `iptables -P ${chain} ACCEPT`),
            ...['filter', 'nat'].flatMap((table) => [`iptables -t ${table} -F`, `iptables -t ${table} -X`]),
            'systemctl restart docker kubelet',
          ],
        },
      ],
      check: { on: [firstMaster], lines: [waitUntilReady(masters), 'kubectl -n kube-system get pods -o wide'] },
      expected: { en: 'All pods are Running again within a minute.', zh: '一分钟内所有 Pod 恢复为 Running。' },
    },
    {
      title: { en: 'Workers', zh: 'worker 加入集群' },
      text: {
        en: 'Each worker joins with the command that the first master prints. A token is valid for 24 hours; `kubeadm token list` lists the tokens.',
        zh: '每台 worker 执行第一台 master 输出的命令加入集群。令牌有效期为 24 小时，可用 `kubeadm token list` 查看。',
      },
      work: [
        {
          lines: workers.map(
            (node) => `${sshCommand(firstMaster, 'kubeadm token create --print-join-command')} | ${sshCommand(node, 'sh')}`,
          ),
        },
      ],
      check: { on: [firstMaster], lines: [waitUntilReady(nodes), 'kubectl get nodes'] },
      expected: { en: 'All nodes are Ready.', zh: '所有节点均为 Ready。' },
    },
    {
      title: { en: 'Helm', zh: 'Helm' },
      text: {
        en: 'Install Helm 2 on all masters, and Tiller once. Tiller has cluster-admin privileges.',
        zh: '在所有 master 上安装 Helm 2，Tiller 只安装一次。Tiller 拥有整个集群的权限。',
      },
      work: [
        {
          on: masters,
          lines: [
            `tar -xzf /root/packages/helm-v${versions.helm}-linux-${spec.arch}.tar.gz -C /usr/bin --strip-components=1 linux-${spec.arch}/helm`,
            'helm init --client-only --skip-refresh',
            'helm completion bash >"$HOME/.helmrc"',
            `grep -qxF '. ~/.helmrc' "$HOME/.bashrc" || echo '. ~/.helmrc' >>"$HOME/.bashrc"`,
          ],
        },
        {
          on: [firstMaster],
          lines: [
            'kubectl -n kube-system create serviceaccount tiller',
            'kubectl create clusterrolebinding tiller --clusterrole=cluster-admin --serviceaccount=kube-system:tiller',
            'helm init --service-account tiller --skip-refresh',
          ],
        },
      ],
      check: {
        on: [firstMaster],
        lines: ['kubectl -n kube-system rollout status deployment tiller-deploy', 'helm version --short'],
      },
      expected: { en: `v${versions.helm} for client and server.`, zh: `客户端和服务端均为 v${versions.helm}。` },
    },
    {
      title: { en: 'Virtual IP (Keepalived)', zh: '虚拟地址（Keepalived）' },
      text: {
        en: `A master with a healthy API server holds ${vip.address}. kube-proxy and the workers’ kubelets are then pointed at this address.`,
        zh: `${vip.address} 由一台 API server 应答正常的 master 持有。随后让 kube-proxy 和各 worker 的 kubelet 改用该地址。`,
      },
      work: [
        {
          on: masters,
          lines: [
            '. /etc/etcd.env',
            `card=$(ip -o -4 address show to "$PRIVATE_IP" | awk '{ print $2; exit }')`,
            `sed -i "s/${nicPlaceholder}/$card/" /etc/keepalived/keepalived.conf`,
            'systemctl enable keepalived',
            'systemctl restart keepalived',
          ],
        },
        {
          on: [firstMaster],
          lines: [
            `timeout 60 sh -c 'until curl -fsk ${url}/healthz; do sleep 1; done'`,
            `kubectl -n kube-system get configmap kube-proxy -o yaml | sed ${replaceServer} | kubectl replace -f -`,
            'kubectl -n kube-system delete pod -l k8s-app=kube-proxy',
          ],
        },
        { on: workers, lines: [`sed -i ${replaceServer} /etc/kubernetes/kubelet.conf`, 'systemctl restart kubelet'] },
      ],
      check: { on: [firstMaster], lines: [`kubectl --server ${url} get nodes`] },
      expected: { en: 'All nodes are Ready.', zh: '所有节点均为 Ready。' },
    },
    {
      title: { en: 'Load balancing', zh: '负载均衡' },
      text: {
        en: `Use this step if one API server cannot handle the load. HAProxy on each master balances port ${balancedPort} across all masters. For each client that should use HAProxy, repeat step 16 with this port. LVS and NGINX can do the same.`,
        zh: `单台 master 不足以承载时：各 master 上的 HAProxy 将 ${balancedPort} 端口的连接分发到所有 master。需要使用它的组件，请按第 16 步改用该端口。也可使用 LVS 或 NGINX。`,
      },
      work: [{ on: masters, lines: ['systemctl enable haproxy', 'systemctl restart haproxy'] }],
      check: { on: masters, lines: [`curl -fsk https://${vip.address}:${balancedPort}/healthz`] },
      expected: { en: 'The output is “ok”.', zh: 'ok' },
    },
  ];
}
