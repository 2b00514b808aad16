import { isOlderThan } from '../catalog/newest.ts';
import { addOnChoices, networkChoices } from '../components/chosen.ts';
import type { Requirements } from '../components/requirements.ts';
import type { HostFacts } from '../model/facts.ts';
import { type Problem, problem } from '../problems/problem.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';

/** A selected CNI or add-on, with its requirements. */
export interface SelectedComponent {
  readonly group: 'network' | 'add-on';
  readonly id: string;
  readonly requires: Requirements;
}

/** What is known of a host, from a probe or from an inventory. */
export type KnownHost = Pick<HostFacts, 'kernel' | 'cpuLevel'> & { readonly name: string };

/** The components with these names. Other names, such as those of the user's own applications, have no requirements. */
export const findComponents = (network: string | undefined, addOns: readonly string[] = []): SelectedComponent[] => [
  ...networkChoices
    .filter(({ id }) => id === network)
    .map(({ id, requires }): SelectedComponent => ({ group: 'network', id, requires })),
  ...addOnChoices
    .filter(({ id }) => addOns.includes(id))
    .map(({ id, requires }): SelectedComponent => ({ group: 'add-on', id, requires })),
];

export const selectedComponents = ({
  network,
  applications,
}: Pick<ClusterSpec, 'network' | 'applications'>): SelectedComponent[] =>
  findComponents(
    network.plugin.kind,
    applications.map(({ kind }) => kind),
  );

/** Every requirement of the components that this version of Kubernetes (`1.34` or `1.34.4`) or one of the hosts does not meet. */
export const unmetRequirements = (
  components: readonly SelectedComponent[],
  kubernetes: string,
  hosts: readonly KnownHost[],
): Problem[] =>
  components.flatMap((one) => [
    ...checkVersionRequirements(one, kubernetes),
    ...hosts.flatMap((host) => checkHostRequirements(one, host)),
  ]);

export function checkVersionRequirements({ group, id, requires }: SelectedComponent, version: string): Problem[] {
  // an invalid version is rejected where it is parsed
  if (requires.kubernetes === undefined || !/^\d+\.\d+/.test(version)) return [];
  const { min, max, outside: outOfRangeEffect } = requires.kubernetes;
  if (!isOlderThan(version, min) && (max === undefined || !isOlderThan(max, majorMinor(version)))) return [];
  const range = { found: version, needs: min, ...(max !== undefined && { max }) };
  return [
    group === 'network'
      ? problem('check.network-version', { network: id, ...range })
      : problem('check.application-version', { application: id, ...range, outside: outOfRangeEffect }),
  ];
}

const majorMinor = (version: string): string => version.split('.', 2).join('.');

export function checkHostRequirements(
  { group, id, requires }: SelectedComponent,
  { name: host, kernel, cpuLevel }: KnownHost,
): Problem[] {
  const problems: Problem[] = [];
  if (requires.kernel !== undefined && isOlderThan(kernel, requires.kernel)) {
    const versions = { found: kernel, needs: requires.kernel };
    problems.push(
      group === 'network'
        ? problem('check.network-kernel', versions, { host })
        : problem('check.application-kernel', { application: id, ...versions }, { host }),
    );
  }
  // `cpuLevel` is the x86-64 microarchitecture level; other architectures have none
  if (requires.cpuLevel !== undefined && cpuLevel !== undefined && cpuLevel < requires.cpuLevel)
    problems.push(problem('check.component-cpu', { group, component: id, found: cpuLevel, needs: requires.cpuLevel }, { host }));
  return problems;
}
