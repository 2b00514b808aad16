import { kind, list } from '../../problems/define.ts';

/** What somebody has undone on a node. */
export const drift = {
  'check.settings-undone': kind<{ settings: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: 'Settings of this node were changed after the deployment',
      found: list(p.settings),
      expected: "forwarding and bridge filtering on, for the pods' traffic; swap off, for the kubelet's next start",
      remedies: [
        'Find what changed them, such as configuration management or a hardening script, and exempt this host',
        'Remove lines that turn them off from /etc/sysctl.conf: tuned and `sysctl -p` apply it last',
        'Then restore them: `modprobe br_netfilter; sysctl -p /etc/sysctl.d/99-zz-barque.conf; swapoff -a`',
      ],
    }),
    zh: (p) => ({
      what: '此节点的设置在部署后被更改',
      found: list(p.settings, '、'),
      expected: '开启转发和网桥过滤（Pod 通信需要）；关闭 swap（kubelet 下次启动需要）',
      remedies: [
        '找出更改的来源（如配置管理工具或加固脚本），并将此主机排除',
        '从 /etc/sysctl.conf 中删除关闭它们的行：tuned 和 `sysctl -p` 最后应用该文件',
        '然后恢复：`modprobe br_netfilter; sysctl -p /etc/sysctl.d/99-zz-barque.conf; swapoff -a`',
      ],
    }),
  }),
  'check.programs-gone': kind<{ paths: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: 'Programs of this node were removed after the deployment',
      found: `missing: ${list(p.paths)}`,
      expected: 'all in place: what runs now cannot start again without them',
      remedies: [
        'If a security agent has put them in quarantine, have them restored and allowed',
        'Or copy them from another node of the same architecture',
      ],
    }),
    zh: (p) => ({
      what: '此节点的程序在部署后被删除',
      found: `缺少：${list(p.paths, '、')}`,
      expected: '程序齐全：否则正在运行的服务无法再次启动',
      remedies: ['如果被主机安全软件隔离，请恢复并加入白名单', '或从相同架构的其他节点复制'],
    }),
  }),
};
