import { expect, it } from 'vitest';
import { allKubeadmBinaries, packagesProviding, requiredKubeadmBinaries } from './kubeadm-binaries.ts';
import { latestPatchVersion, releases } from './releases.ts';

it.each([
  ['1.30.14', ['conntrack', 'ip', 'iptables', 'nsenter', 'mount']],
  ['1.31.0', ['conntrack', 'ip', 'iptables', 'nsenter', 'mount']],
  ['1.32.4', ['ip', 'iptables', 'nsenter', 'mount']],
  ['1.33.0', ['mount', 'losetup', 'cp']],
  ['1.37.2', ['mount', 'losetup', 'cp']],
])('kubeadm %s needs %j', (version, programs) => {
  expect(requiredKubeadmBinaries(version)).toEqual(programs);
});

it('the probed binaries cover every kubeadm version, and each has a known OS package', () => {
  const required = new Set(releases.flatMap((release) => requiredKubeadmBinaries(latestPatchVersion(release))));
  expect(new Set(allKubeadmBinaries)).toEqual(required);
  expect(allKubeadmBinaries.filter((program) => !packagesProviding[program]?.length)).toEqual([]);
});
