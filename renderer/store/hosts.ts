import type { Question, StoredHostFacts, SurveyEvent } from '../../shared/contract/hosts.ts';
import type { NodeDraft } from '../../shared/spec/draft/draft.ts';
import type { HostFacts } from '../../shared/model/facts.ts';
import type { Problem } from '../../shared/problems/problem.ts';

/** The progress of connecting to and probing a host. */
export type HostState =
  | { readonly state: 'connecting' }
  | { readonly state: 'prompting'; readonly question: Question }
  | { readonly state: 'connected' }
  | { readonly state: 'probed'; readonly facts: HostFacts }
  | { readonly state: 'failed'; readonly problems: readonly Problem[] };

/** Keyed by the host's name in the spec; a host that was never tried has no entry. */
export type Hosts = ReadonlyMap<string, HostState>;

/** Applies the events of a survey (a read-only probe of the hosts) to the host states. */
export const applySurveyEvents = (hosts: Hosts, items: readonly SurveyEvent[]): Hosts =>
  new Map([...hosts, ...items.map(toEntry)]);

function toEntry(item: SurveyEvent): [string, HostState] {
  switch (item.type) {
    case 'connecting':
    case 'connected':
      return [item.host, { state: item.type }];
    case 'question':
      return [item.question.host, { state: 'prompting', question: item.question }];
    case 'facts':
      return [item.host, { state: 'probed', facts: item.facts }];
    case 'problem':
      return [item.host, { state: 'failed', problems: item.problems }];
  }
}

/** The hosts of an earlier survey whose addresses are still the same. */
export function restoreSurveyedHosts(nodes: readonly NodeDraft[], surveyed: readonly StoredHostFacts[]): Hosts {
  const addresses = new Map(nodes.map(({ name, address }) => [name, address.trim()]));
  return new Map(
    surveyed
      .filter(({ host, address }) => addresses.get(host) === address)
      .map(({ host, facts }): [string, HostState] => [host, { state: 'probed', facts }]),
  );
}

/** After a cancelled survey, hosts in progress count as never tried. */
export const settledHosts = (hosts: Hosts): Hosts =>
  new Map([...hosts].filter(([, { state }]) => state === 'probed' || state === 'failed'));

/** Drops each host's test result for the external image registry; used after the registry's settings have changed. */
export const withoutRegistryResults = (hosts: Hosts): Hosts =>
  new Map(
    [...hosts].map(([name, host]): [string, HostState] => {
      if (host.state !== 'probed') return [name, host];
      const { registry, ...facts } = host.facts;
      return [name, registry === undefined ? host : { ...host, facts }];
    }),
  );
