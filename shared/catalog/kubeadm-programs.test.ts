import { expect, it } from 'vitest';
import { kubeadmPrograms, packagesWith, programsOfKubeadm } from './kubeadm-programs.ts';
import { newestOf, releases } from './releases.ts';

it.each([
  ['1.30.14', ['conntrack', 'ip', 'iptables', 'nsenter', 'mount']],
  ['1.31.0', ['conntrack', 'ip', 'iptables', 'nsenter', 'mount']],
  ['1.32.4', ['ip', 'iptables', 'nsenter', 'mount']],
  ['1.33.0', ['mount', 'losetup', 'cp']],
  ['1.37.2', ['mount', 'losetup', 'cp']],
])('kubeadm %s needs %j', (version, programs) => {
  expect(programsOfKubeadm(version)).toEqual(programs);
});

it('the probed binaries cover every kubeadm version, and each has a known OS package', () => {
  const required = new Set(releases.flatMap((release) => programsOfKubeadm(newestOf(release))));
  expect(new Set(kubeadmPrograms)).toEqual(required);
  expect(kubeadmPrograms.filter((program) => !packagesWith[program]?.length)).toEqual([]);
});
