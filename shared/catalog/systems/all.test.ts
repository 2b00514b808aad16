import { expect, test } from 'vitest';
import { extraModulesPackage, systemId, systems } from './all.ts';

test.each([
  ['debian', '12', 'Debian 12'],
  ['ubuntu', '24.04', 'Ubuntu 24.04'],
  ['ubuntu', '26.04', 'Ubuntu 26.04'],
  ['centos', '7', 'CentOS 7'],
  ['centos', '9', 'CentOS Stream 9'],
  ['centos', '10', 'CentOS Stream 10'],
  ['ol', '8.10', 'Oracle Linux 8'],
  ['ol', '10.0', 'Oracle Linux 10'],
  ['kylin', 'V11', 'Kylin V11'],
  ['rocky', '9.4', 'Rocky Linux 9'],
  ['almalinux', '8.10', 'AlmaLinux 8'],
  ['rhel', '10.0', 'Red Hat Enterprise Linux 10'],
  ['openEuler', '22.03', 'openEuler 22.03'],
  ['kylin', 'V10', 'Kylin V10'],
  ['anolis', '8.8', 'Anolis OS 8'],
  ['uos', '20', 'UOS 20'],
])('ID %s and version %s in /etc/os-release are recognised as %s', (id, version, name) => {
  expect(systems[systemId({ os: { id, version } })]?.name).toBe(name);
});

test.each([
  ['debian11', { url: 'https://archive.debian.org/debian-security', suite: 'bullseye-security' }],
  ['debian12', { url: 'https://security.debian.org/debian-security', suite: 'bookworm-security' }],
  ['ubuntu26.04', { suite: 'resolute-security' }],
  ['ol9', { url: 'https://yum.oracle.com/repo/OracleLinux/OL9/appstream/{arch}' }],
  ['centos10', { url: 'https://mirror.stream.centos.org/10-stream/AppStream/{arch}/os' }],
])('%s has the repository %j', (id, repository) => {
  expect(systems[id]?.repositories.at(-1)).toMatchObject(repository);
});

test.each([
  ['ol', '9.5', '5.15.0-302.167.6.el9uek.x86_64', 'kernel-uek-modules-extra'],
  ['ol', '9.5', '5.14.0-503.11.1.el9_5.x86_64', 'kernel-modules-extra'],
  ['ubuntu', '26.04', '7.0.0-15-generic', 'linux-modules'],
])('%s %s with the kernel %s has its extra modules in the package %s', (id, version, kernel, name) => {
  expect(extraModulesPackage({ os: { id, version }, kernel })).toBe(name);
});

test('only Kylin V10 overrides the cgroup driver, since a change would restart the pods of existing clusters', () => {
  expect(Object.keys(systems).filter((id) => systems[id]?.cgroupDriver)).toEqual(['kylinV10']);
});

test('only Debian 11 to 13 are marked as tested operating systems', () => {
  expect(
    Object.keys(systems)
      .filter((id) => systems[id]?.isTested)
      .sort(),
  ).toEqual(['debian11', 'debian12', 'debian13']);
});
