import { directorPaths } from '../components/endpoint/lvs/director.ts';
import { directorAddress, directorAddresses, directorRows } from '../spec/directors.ts';
import type { Director, Site } from './site.ts';

/** The directors of the spec that were reached. */
export const wantedDirectors = ({ spec, directors = [] }: Pick<Site, 'spec' | 'directors'>): Director[] =>
  directors.filter(({ nodeAddress }) => directorAddresses(spec).includes(nodeAddress));

type Reached = Pick<Site, 'spec' | 'cluster' | 'directors'>;

/** Those with the cluster's mark. A former director that was cleaned and then made a node has it again, and is not among them. */
export const markedDirectors = ({ spec, cluster, directors = [] }: Reached): Director[] =>
  directors.filter(
    (one) =>
      one.facts.cluster === cluster &&
      (isInstalled(one, cluster) || spec.nodes.every((node) => directorAddress(node) !== one.nodeAddress)),
  );

/** Those that are no longer in the spec, and still belong to the cluster. */
export const leavingDirectors = (site: Reached): Director[] =>
  markedDirectors(site).filter(({ nodeAddress }) => !directorAddresses(site.spec).includes(nodeAddress));

/** The addresses of the directors that were not reached, of the spec and of earlier ones. */
export const unreachedDirectors = ({ spec, formerly, directors }: Pick<Site, 'spec' | 'formerly' | 'directors'>): string[] =>
  directorRows(spec, ...formerly)
    .map(directorAddress)
    .filter((address) => directors?.every(({ nodeAddress }) => nodeAddress !== address));

/** Those of them that are no longer in the spec: they cannot be cleaned. */
export const lostDirectors = (site: Pick<Site, 'spec' | 'formerly' | 'directors'>): string[] =>
  unreachedDirectors(site).filter((address) => !directorAddresses(site.spec).includes(address));

/** Whether its configuration can be written: its address is still on a NIC. */
export const isUpdatable = (director: Director, cluster: string): boolean =>
  isInstalled(director, cluster) && director.card !== undefined;

export const isInstalled = ({ facts }: Director, cluster: string): boolean =>
  facts.cluster === cluster && facts.present.includes(directorPaths.program);
