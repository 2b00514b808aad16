import type { HostCapabilities } from '../catalog/newest.ts';
import type { HostFacts } from '../model/facts.ts';
import { isObject } from '../model/merge.ts';
import type { ClusterSpec } from './cluster-spec.ts';

// kubeadm's preflight check SystemVerification covers the kernel's version and configuration, the cgroup version and the controllers.

type Settings = Pick<ClusterSpec, 'merge'>;

/** Whether the spec itself tells `kubeadm init` or `kubeadm join` to ignore SystemVerification. */
export function ignoresVerification({ merge }: Settings, command: 'init' | 'join'): boolean {
  const registration = merge.kubeadm[command]['nodeRegistration'];
  const ignored = isObject(registration) ? registration['ignorePreflightErrors'] : undefined;
  return Array.isArray(ignored) && ignored.some((name) => typeof name === 'string' && /^(all|systemverification)$/i.test(name));
}

/** Kubernetes refuses cgroup v1 by default from 1.35 on. */
const deprecatesCgroupV1 = ({ kubernetes }: ClusterSpec): boolean => Number(kubernetes.version.split('.')[1]) >= 35;

export const allowsCgroupV1 = ({ merge }: Settings): boolean => merge.kubeadm.kubelet['failCgroupV1'] === false;

/** Whether the kubelet would refuse a host's cgroup version. It treats a hybrid hierarchy as v1. */
export const refusesCgroup = (spec: ClusterSpec, { cgroup }: Pick<HostFacts, 'cgroup'>): boolean =>
  cgroup !== 'v2' && deprecatesCgroupV1(spec) && !allowsCgroupV1(spec);

/**
 * The preflight errors that kubeadm must ignore on a host whose cgroup v1 the spec allows: SystemVerification does not read
 * `failCgroupV1`. Barque's own preflight checks `kernel` and `system` cover the rest of SystemVerification.
 */
export const ignoredPreflightErrorsForCgroupV1 = (
  spec: ClusterSpec,
  command: 'init' | 'join',
  { cgroup }: Pick<HostFacts, 'cgroup'>,
): string[] =>
  cgroup !== 'v2' && deprecatesCgroupV1(spec) && allowsCgroupV1(spec) && !ignoresVerification(spec, command)
    ? ['SystemVerification']
    : [];

/** The hosts' capabilities for choosing a version: if the spec allows cgroup v1, every host counts as v2. */
export const effectiveCapabilities = (
  spec: Settings | undefined,
  hosts: readonly HostCapabilities[],
): readonly HostCapabilities[] => (spec && allowsCgroupV1(spec) ? hosts.map((host) => ({ ...host, cgroup: 'v2' })) : hosts);
