import { rpm } from './repository.ts';
import { defineVersions, type System } from './system.ts';

/**
 * Red Hat Enterprise Linux and its derivatives. Version 8 has kernel 4.18 and cgroup v1, which several Kubernetes versions
 * refuse. Version 10 ships the bridge and iptables modules in a separate package.
 */
export const rhelDerivative = (
  name: string,
  version: number,
  repositoryUrl?: (part: 'BaseOS' | 'AppStream') => string,
): System => ({
  name: `${name} ${version}`,
  repositories: repositoryUrl ? [rpm(repositoryUrl('BaseOS')), rpm(repositoryUrl('AppStream'))] : [],
  modulesPackage: 'kernel-modules-extra',
});

const majors = [8, 9, 10] as const;

/** RHEL's packages need a subscription, so the repository must be given when a bundle is built. */
export const rhel = defineVersions('rhel', majors, (version) => rhelDerivative('Red Hat Enterprise Linux', version));
export const rocky = defineVersions('rocky', majors, (version) =>
  rhelDerivative('Rocky Linux', version, (part) => `https://download.rockylinux.org/pub/rocky/${version}/${part}/{arch}/os`),
);
export const almalinux = defineVersions('almalinux', majors, (version) =>
  rhelDerivative('AlmaLinux', version, (part) => `https://repo.almalinux.org/almalinux/${version}/${part}/{arch}/os`),
);

const oraclePaths = { BaseOS: 'baseos/latest', AppStream: 'appstream' } as const;
/** Oracle Linux boots Oracle's own kernel (UEK) by default, or Red Hat's. */
export const oracle = defineVersions('ol', majors, (version) => ({
  ...rhelDerivative(
    'Oracle Linux',
    version,
    (part) => `https://yum.oracle.com/repo/OracleLinux/OL${version}/${oraclePaths[part]}/{arch}`,
  ),
  otherKernel: { versionMarker: 'uek', modulesPackage: 'kernel-uek-modules-extra' },
}));
