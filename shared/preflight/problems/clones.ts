import { kind, list } from '../../problems/define.ts';

/** Hosts that are copies of one another. */
export const clones = {
  'check.machine-id-duplicate': kind<{ machineId: string; nodes: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'Hosts were cloned and share a machine-id',
      found: `${list(p.nodes)} have ${p.machineId}`,
      expected: 'a different machine-id on every host',
      remedies: [
        'Have the deployment give them new ones (`clones`)',
        'Or on all but one: rm -f /etc/machine-id /var/lib/dbus/machine-id && systemd-machine-id-setup, then restart the host',
      ],
    }),
    zh: (p) => ({
      what: '主机是克隆的，machine-id 相同',
      found: `${list(p.nodes, '、')} 的 machine-id 都是 ${p.machineId}`,
      expected: '每台主机的 machine-id 唯一',
      remedies: [
        '由部署过程重新生成（`clones`）',
        '或除一台外，在其余主机上执行：rm -f /etc/machine-id /var/lib/dbus/machine-id && systemd-machine-id-setup，然后重启',
      ],
    }),
  }),
};
