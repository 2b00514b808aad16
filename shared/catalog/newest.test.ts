import { describe, expect, it } from 'vitest';
import { findNewestSupported, type HostCapabilities } from './newest.ts';

const host = (name: string, kernel: string, cgroup: HostCapabilities['cgroup'] = 'v2'): HostCapabilities => ({
  name,
  kernel,
  cgroup,
});

describe('the newest version that runs on all hosts', () => {
  it('is the newest of the catalogue if no host prevents it', () => {
    expect(findNewestSupported([host('m1', '6.1.0-28-amd64')])).toEqual({ version: '1.38.0', next: undefined });
    expect(findNewestSupported([])).toEqual({ version: '1.38.0', next: undefined });
  });

  it('is limited by the oldest kernel, and names its host', () => {
    const result = findNewestSupported([
      host('m1', '6.1.0'),
      host('m2', '3.10.0-1160.el7.x86_64'),
      host('m3', '5.14.0-427.el9.x86_64'),
    ]);
    expect(result).toEqual({
      version: '1.31.14',
      next: { minor: '1.32', blockers: [{ host: 'm2', requirement: 'kernel', found: '3.10.0-1160.el7.x86_64', needs: '4.19' }] },
    });
  });

  it.each(['4.18.0-553.el8_10.x86_64', '4.19.90-52.ky10.aarch64'])('is not limited by %s where kubeadm only warns', (kernel) => {
    const result = findNewestSupported([host('m1', kernel, 'v1')]);
    expect(result.version).toMatch(/^1\.34\./);
    expect(result).toMatchObject({
      next: { minor: '1.35', blockers: [{ requirement: 'cgroup' }] },
    });
    expect(findNewestSupported([host('m1', kernel, 'v2')]).next).toBeUndefined();
  });

  it.each(['v1', 'hybrid'] as const)('is limited by cgroup %s, which the kubelet refuses from 1.35 on', (cgroup) => {
    const { version, next } = findNewestSupported([host('m1', '5.15.0', cgroup)]);
    expect(version).toBe('1.34.11');
    expect(next).toEqual({ minor: '1.35', blockers: [{ host: 'm1', requirement: 'cgroup', found: cgroup, needs: 'v2' }] });
  });

  it('is undefined if a host’s kernel is too old for every supported version, or its kernel version is unreadable', () => {
    expect(findNewestSupported([host('m1', '2.6.32-754.el6')])).toMatchObject({ version: undefined, next: { minor: '1.30' } });
    expect(findNewestSupported([host('m1', '')]).version).toBeUndefined();
  });
});
