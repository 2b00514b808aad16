import { dump } from 'js-yaml';
import { clusterSpec, type ClusterSpec } from '../cluster-spec.ts';
import type { Problem } from '../../problems/problem.ts';
import { explainIssues } from '../issues.ts';
import { validateSpec } from '../rules.ts';
import { isIpv6Family } from '../../model/ipv6.ts';
import type { JsonObject } from '../../model/merge.ts';
import { draftToDocument } from './document.ts';
import type { Draft } from './draft.ts';
import { locateField, type ExtraDocuments, type FieldLocation, type FieldProblem } from './field-location.ts';
import { extractValidPart } from './valid-part.ts';
import { hasRole } from './row-roles.ts';

/** A spec and its text, which parses to the same spec; or all problems, including those of incomplete fields. */
export type DraftSpec =
  { readonly spec: ClusterSpec; readonly text: string } | { readonly problems: readonly [FieldProblem, ...FieldProblem[]] };

/**
 * Converts a draft (the wizard's form data) to a spec. Fast enough to run on every keystroke with hundreds of nodes: the text is
 * rendered lazily.
 */
export function draftToSpec(draft: Draft): DraftSpec {
  const { document, extraYaml, problems: conversionProblems } = draftToDocument(draft);
  const parsed = clusterSpec.safeParse(document);
  const specProblems = parsed.success ? validateSpec(parsed.data) : checkInvalidDocument(document, parsed.error.issues);
  const [firstProblem, ...otherProblems] = [...conversionProblems, ...specProblems.map((p) => locateProblem(p, extraYaml))];
  if (firstProblem) return { problems: [firstProblem, ...otherProblems] };
  if (!parsed.success) throw new Error('the spec failed schema validation, but no problem was reported');
  let text: string | undefined;
  return {
    spec: parsed.data,
    get text() {
      return (text ??= formatSpec(document));
    },
  };
}

type Issues = Parameters<typeof explainIssues>[0];

function checkInvalidDocument(document: JsonObject, issues: Issues): Problem[] {
  const validPart = extractValidPart(document, issues);
  const ruleProblems = validPart
    ? validateSpec(validPart.spec).filter((p) => !problemPaths(p).some((path) => validPart.placeholderPaths.has(path)))
    : [];
  return [...explainIssues(issues, document), ...ruleProblems];
}

/** The paths in the spec that a problem is about. */
function problemPaths({ code, params }: Problem): readonly string[] {
  const { path, paths } = params;
  switch (code) {
    case 'spec.no-master':
      return ['nodes'];
    case 'spec.networks-overlap':
      return isIpv6Family(String(params['pods']))
        ? ['network.podSubnetV6', 'network.serviceSubnetV6']
        : ['network.podSubnet', 'network.serviceSubnet'];
    case 'spec.api-port-in-node-ports':
      return ['endpoint.port', 'network.nodePorts'];
    case 'spec.logs-version':
      return ['storage.logs', 'kubernetes.version'];
    case 'spec.algorithm-version':
      return ['certificates.algorithm', 'kubernetes.version'];
    case 'spec.stacked-etcd-path':
      return ['storage.etcd', 'etcd.topology'];
    case 'spec.endpoint-is-node':
      return ['endpoint.address', String(path)];
    case 'spec.address-in-network':
      return [String(path), String(params['network'])];
    default:
      return Array.isArray(paths) ? paths.map(String) : typeof path === 'string' ? [path] : [];
  }
}

const extraYamlLocation: FieldLocation = { field: 'more' };

/** Finds the draft fields of a problem. The fallback is the draft's extra YAML. */
function locateProblem(p: Problem, extraYaml: ExtraDocuments): FieldProblem {
  const paths = problemPaths(p);
  // an unknown key was typed as YAML, whatever field the map around it has
  if (p.code === 'spec.unknown-key' && !/^(applications|nodes)\[\d+\]$/.test(paths[0] ?? ''))
    return { problem: p, locations: [extraYamlLocation] };
  const locations = paths.map((path) => locateField(path, extraYaml));
  return { problem: p, locations: locations.length > 0 ? locations : [extraYamlLocation] };
}

/** Writes each node and each small map on one line, and the `merge` settings, which may be long, on several. */
function formatSpec({ merge, ...document }: JsonObject): string {
  const options = { lineWidth: -1, noRefs: true } as const;
  return dump(document, { ...options, flowLevel: 2 }) + (merge === undefined ? '' : dump({ merge }, options));
}

/** The numbers of masters and of etcd members, and the failures that the control plane tolerates. */
export interface Quorum {
  readonly masters: number;
  /** The nodes with the role `etcd`, or else the masters. */
  readonly members: number;
  readonly hasEtcdRole: boolean;
  /** How many hosts may fail at the same time, leaving etcd's quorum and an API server. */
  readonly survives: number;
  /** Whether one member fewer would survive as many failures. */
  readonly even: boolean;
  /** `bad`: a deployment would be refused. */
  readonly tone: 'ok' | 'warn' | 'bad';
}

/** Computes the failure tolerance of the draft's node table, by the rules of the preflight check `quorum`. */
export function draftQuorum({ nodes }: Pick<Draft, 'nodes'>): Quorum {
  const masters = nodes.filter((node) => hasRole(node, 'master')).length;
  const etcdHosts = nodes.filter((node) => hasRole(node, 'etcd')).length;
  const hasEtcdRole = etcdHosts > 0;
  const members = hasEtcdRole ? etcdHosts : masters;
  const survives = Math.max(0, Math.min(Math.floor((members - 1) / 2), masters - 1));
  const even = members % 2 === 0;
  const tone = even && hasEtcdRole ? 'bad' : even || survives === 0 ? 'warn' : 'ok';
  return { masters, members, hasEtcdRole, survives, even, tone };
}
