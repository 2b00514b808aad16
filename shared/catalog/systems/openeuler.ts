import { rpm } from './repository.ts';
import { defineVersions } from './system.ts';

const releases = { '20.03': '20.03-LTS-SP4', '22.03': '22.03-LTS-SP4', '24.03': '24.03-LTS' } as const;

/**
 * openEuler has cgroup v1, which Kubernetes 1.35 and later refuse. Its security-tool resets sysctls once after the first boot.
 */
export const openeuler = defineVersions('openeuler', ['20.03', '22.03', '24.03'] as const, (version) => ({
  name: `openEuler ${version}`,
  repositories: [rpm(`https://repo.openeuler.org/openEuler-${releases[version]}/OS/{arch}`)],
}));
