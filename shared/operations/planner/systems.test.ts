import { expect, test } from 'vitest';
import { buildTestSite } from '../../../test/fixtures/findings.ts';
import { formatContent } from '../../model/content.ts';
import { planSite } from './plan.ts';

const os = { id: 'kylin', version: 'V10', name: 'Kylin Linux Advanced Server V10 (Lance)' };

test("containerd and the kubelet use the same cgroup driver, chosen by each host's OS", () => {
  const files = planSite(buildTestSite({ facts: { w1: { os } } }))
    .steps.filter(({ host }) => host === 'w1' || host === 'm1')
    .flatMap(({ host, resources }) =>
      resources.flatMap((one) => (one.kind === 'file' ? [[`${host} ${one.path}`, formatContent(one.content)] as const] : [])),
    );
  const text = (file: string) => files.find(([name]) => name === file)?.[1];
  expect(text('w1 /etc/barque/patches/kubeletconfiguration+merge.yaml')).toContain('cgroupDriver: cgroupfs\n');
  expect(text('w1 /etc/barque/containerd.toml')).toContain('SystemdCgroup = false\n');
  expect(text('m1 /etc/barque/patches/kubeletconfiguration+merge.yaml')).not.toContain('cgroupDriver');
  expect(text('m1 /etc/barque/containerd.toml')).toContain('SystemdCgroup = true\n');
});

test("marks the pod network's interfaces as unmanaged for NetworkManager, but none of the host's NICs", () => {
  const rule = planSite(buildTestSite())
    .steps.filter(({ host, phase }) => host === 'w1' && phase === 'prepare')
    .flatMap(({ resources }) => resources.filter((one) => one.kind === 'file'))
    .find(({ path }) => path.startsWith('/etc/udev/rules.d/'));
  const [, names = ''] =
    /^SUBSYSTEM=="net", KERNEL=="(.+)", ENV\{NM_UNMANAGED\}="1"\n$/.exec(formatContent(rule?.content ?? '')) ?? [];
  const matches = new RegExp(`^(${names.replaceAll('.', '\\.').replaceAll('*', '.*')})$`);
  const podInterfaces = ['cni0', 'flannel.1', 'veth1a2b3c4d'];
  expect([...podInterfaces, 'eth0', 'ens192', 'bond0', 'br0', 'vlan10'].filter((nic) => matches.test(nic))).toEqual(
    podInterfaces,
  );
});

test('sets SELinux to permissive only if the spec requests it, and only on hosts where it is enabled', () => {
  const facts = { m1: { selinux: 'enforcing' }, m2: { selinux: 'permissive' }, m3: { selinux: 'disabled' } } as const;
  const changed = (selinux: 'keep' | 'permissive') =>
    planSite(buildTestSite({ spec: { selinux }, facts }))
      .steps.filter(({ resources }) => resources.some(({ kind }) => kind === 'selinux'))
      .map(({ host }) => host);
  expect(changed('keep')).toEqual([]);
  expect(changed('permissive')).toEqual(['m1', 'm2']);
});

test("disables containerd's unprivileged ports and ICMP on kernels before 4.11, which do not support them", () => {
  const facts = { w1: { kernel: '3.10.0-1127.el7.x86_64' }, m1: { kernel: '4.18.0-305.el8.x86_64' } };
  const off = 'enable_unprivileged_ports = false\nenable_unprivileged_icmp = false\n';
  const steps = planSite(buildTestSite({ facts })).steps.filter(({ resources }) =>
    resources.some((one) => one.kind === 'file' && formatContent(one.content).includes(off)),
  );
  expect(steps.map(({ host }) => host)).toEqual(['w1']);
});
