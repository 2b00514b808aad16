import { describe, expect, it } from 'vitest';
import { buildTestBundle, buildTestSpec } from '../../test/fixtures/site.ts';
import type { BundleManifest, OsPackagePart } from '../model/bundle.ts';
import { systemId } from '../catalog/systems/all.ts';
import { selectOsPackages, findMissingPackages, packagesForSystem, findRootPackages } from './os-packages.ts';

const part = (os: string, name: string, needs: string[] = [], arch: OsPackagePart['arch'] = 'amd64'): OsPackagePart => ({
  kind: 'os-package',
  name,
  version: '1',
  arch,
  os,
  file: `${name}.${os === 'debian12' ? 'deb' : 'rpm'}`,
  needs,
  digest: `sha256:${'1'.repeat(64)}`,
  size: 1,
});
const bundleWith = (...parts: OsPackagePart[]): BundleManifest => ({ ...buildTestBundle(buildTestSpec()), parts });
const debian = { arch: 'amd64', os: { id: 'debian', version: '12' } };
const rocky = { arch: 'amd64', os: { id: 'rocky', version: '9.4' } };
const names = (parts: readonly OsPackagePart[]) => parts.map(({ name }) => name);

describe('OS packages of a bundle', () => {
  it.each([
    ['debian', '12', 'debian12'],
    ['rocky', '9.4', 'rocky9'],
    ['ubuntu', '22.04', 'ubuntu22.04'],
    ['openEuler', '24.03', 'openeuler24.03'],
  ])('for %s %s are stored under the system ID %s', (id, version, name) => {
    expect(systemId({ os: { id, version } })).toBe(name);
  });

  it('can be requested for every operating system or for one', () => {
    const choices = ['chrony', 'rocky9/conntrack-tools', 'debian12/conntrack', 'debian12/chrony'];
    expect(packagesForSystem(choices, 'debian12')).toEqual(['chrony', 'conntrack']);
    expect(packagesForSystem(choices, 'rocky9')).toEqual(['chrony', 'conntrack-tools']);
  });

  it('include their dependencies, which come first, and nothing else', () => {
    const manifest = bundleWith(
      part('debian12', 'app', ['lib', 'tool']),
      part('debian12', 'lib', ['tool'], 'any'),
      part('debian12', 'other'),
      part('debian12', 'tool', ['lib']),
      part('rocky9', 'app'),
      part('debian12', 'tool', [], 'arm64'),
    );
    expect(names(selectOsPackages(manifest, ['app'], debian))).toEqual(['tool', 'lib', 'app']);
    expect(names(selectOsPackages(manifest, ['app'], rocky))).toEqual(['app']);
    expect(selectOsPackages(manifest, ['debian12/app'], rocky)).toEqual([]);
  });

  it('are reported once per operating system if they or a dependency are missing', () => {
    const manifest = bundleWith(part('debian12', 'app', ['lib']), part('rocky9', 'other'));
    const problems = findMissingPackages(manifest, ['app', 'debian12/more'], [debian, debian, rocky]);
    expect(problems.map(({ code, params }) => [code, params['system'], params['package']])).toEqual([
      ['doctor.package-missing', 'debian12', 'more'],
      ['doctor.package-missing', 'debian12', 'lib'],
      ['doctor.package-missing', 'rocky9', 'app'],
    ]);
    expect(findMissingPackages(manifest, ['rocky9/other'], [debian, rocky])).toEqual([]);
  });

  it('count as explicitly requested if no other package depends on them', () => {
    const manifest = bundleWith(
      part('debian12', 'app', ['lib']),
      part('debian12', 'lib'),
      part('rocky9', 'app', ['interface']),
      part('rocky9', 'interface'),
      part('rocky9', 'only'),
    );
    expect(findRootPackages(manifest)).toEqual(['app', 'rocky9/only']);
  });
});
