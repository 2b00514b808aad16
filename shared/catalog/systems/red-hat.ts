import { rpm } from './repository.ts';
import { versions, type System } from './system.ts';

/**
 * Red Hat Enterprise Linux and its relatives. 8 has the kernel 4.18 and cgroup v1, which several versions of Kubernetes refuse. 10 has its
 * modules for bridges and iptables in a package of their own.
 */
export const relative = (name: string, version: number, urlOf?: (part: 'BaseOS' | 'AppStream') => string): System => ({
  name: `${name} ${version}`,
  repositories: urlOf ? [rpm(urlOf('BaseOS')), rpm(urlOf('AppStream'))] : [],
  moreModules: 'kernel-modules-extra',
});

const majors = [8, 9, 10] as const;

/** Its packages need a subscription, so whoever builds a bundle names a repository. */
export const rhel = versions('rhel', majors, (version) => relative('Red Hat Enterprise Linux', version));
export const rocky = versions('rocky', majors, (version) =>
  relative('Rocky Linux', version, (part) => `https://download.rockylinux.org/pub/rocky/${version}/${part}/{arch}/os`),
);
export const almalinux = versions('almalinux', majors, (version) =>
  relative('AlmaLinux', version, (part) => `https://repo.almalinux.org/almalinux/${version}/${part}/{arch}/os`),
);

const oraclePaths = { BaseOS: 'baseos/latest', AppStream: 'appstream' } as const;
/** It boots Oracle's own kernel (UEK) by default, or Red Hat's. */
export const oracle = versions('ol', majors, (version) => ({
  ...relative(
    'Oracle Linux',
    version,
    (part) => `https://yum.oracle.com/repo/OracleLinux/OL${version}/${oraclePaths[part]}/{arch}`,
  ),
  otherKernel: { mark: 'uek', moreModules: 'kernel-uek-modules-extra' },
}));
