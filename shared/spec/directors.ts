import type { ClusterSpec, DirectorSpec, NodeSpec } from './cluster-spec.ts';

export const maxDirectors = 8;

type WithDirectors = Pick<ClusterSpec, 'directors'>;

/** A director's address in the VIP's network, which is its identity. */
export const directorAddress = ({ address, nodeAddress = address }: Pick<DirectorSpec, 'address' | 'nodeAddress'>): string =>
  nodeAddress;

export const directorAddresses = ({ directors = [] }: WithDirectors): string[] => directors.map(directorAddress);

/** A director's name in steps, problems and the status. */
export const directorName = (address: string): string => `lvs-${address.replaceAll('.', '-')}`;

/** The directors of these specs as hosts without a role. The first spec that has one says how it is reached. */
export const directorRows = (...specs: readonly WithDirectors[]): NodeSpec[] =>
  specs
    .flatMap(({ directors = [] }) => directors)
    .map((one): NodeSpec => ({ ...one, name: directorName(directorAddress(one)), roles: [], labels: {}, taints: [] }))
    .filter(({ name }, at, all) => all.findIndex((one) => one.name === name) === at);

/** A spec to connect with: its directors, and those of earlier specs, are among its hosts. */
export const withDirectors = (spec: ClusterSpec, formerly: readonly WithDirectors[] = []): ClusterSpec => ({
  ...spec,
  nodes: [...spec.nodes, ...directorRows(spec, ...formerly)],
});
