import { describe, expect, test } from 'vitest';
import { specOf } from '../../../test/fixtures/site.ts';
import { unsurveyed } from './unsurveyed.ts';
import { type LeafStage, wantedLeaves } from './wanted-leaves.ts';

const wanted = (
  topology: 'external' | 'stacked',
  joining: readonly string[],
  stage: LeafStage,
  certificates = specOf().certificates,
) =>
  Object.fromEntries(
    wantedLeaves(unsurveyed({ ...specOf({ topology }), certificates }), new Set(joining), stage).map(({ names, anew }) => [
      names.certificate.replace(/^pki\.|\.crt$/g, ''),
      anew,
    ]),
  );
const named = (of: Readonly<Record<string, string>>, pattern: RegExp) => Object.keys(of).filter((name) => pattern.test(name));

describe('the leaf certificates that a deployment makes', () => {
  test('on a first run: those of the masters, of the kubelets of joining masters, and the operator’s own', () => {
    const all = wanted('external', ['m2', 'm3', 'w1'], 'preparing');
    expect(named(all, /^(apiserver|front-proxy)/)).toHaveLength(9);
    expect(named(all, /^kubelet/)).toEqual(['kubelet.m2', 'kubelet.m3']);
    expect(all).toMatchObject({ admin: 'in-time', 'apiserver.m1': 'in-time', 'kubelet.m2': 'in-time' });
  });

  test('on a finished cluster: certificates on a master are left to renewals, unless the master is joining', () => {
    expect(wanted('external', [], 'founding')).toMatchObject({
      'apiserver.m1': 'never',
      'apiserver.m2': 'never',
      admin: 'in-time',
    });
    expect(wanted('external', ['m2'], 'founding')).toMatchObject({ 'apiserver.m1': 'never', 'apiserver.m2': 'in-time' });
    expect(named(wanted('external', [], 'founding'), /^kubelet/)).toEqual([]);
  });

  test('with another validity than a year: also those that kubeadm and the kubelets would make', () => {
    const certificates = { ...specOf().certificates, validity: { authorities: 3650, leaves: 3650 } };
    const served = (joining: readonly string[], stage: LeafStage) => {
      const all = wanted('external', joining, stage, certificates);
      return named(all, /^(scheduler|kubelet-server)/).map((name) => `${name} ${all[name] ?? ''}`);
    };
    expect(served(['m2', 'm3', 'w1'], 'preparing')).toHaveLength(7);
    expect(served(['w1'], 'standing')).toEqual(['kubelet-server.w1 in-time']);
    expect(served(['m2'], 'founding')).toContain('scheduler.m1 never');
  });

  test('for an external etcd: only after they have expired; for a stacked one: as for all others on masters', () => {
    const external = wanted('external', ['m2'], 'preparing');
    expect(named(external, /^etcd\./)).toHaveLength(7);
    expect(named(external, /^etcd\./).every((name) => external[name] === 'when-ended')).toBe(true);
    expect(named(wanted('external', ['w2'], 'standing'), /^etcd\.m/)).toEqual([]);
    const stacked = wanted('stacked', ['m2'], 'founding');
    expect(stacked).toMatchObject({ 'etcd.m1.server': 'never', 'etcd.m2.server': 'in-time' });
    expect(named(stacked, /^etcd\.client/)).toEqual([]);
  });
});
