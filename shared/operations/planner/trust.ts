import * as core from '../../plan/steps/core.ts';
import type { FactsNeeds } from '../../cluster/facts/query.ts';
import { secret } from '../../model/content.ts';
import { nodeSshKeyFile } from '../../model/key-files.ts';
import { nodeSshKeyName } from '../../model/pki-names.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import type { Site, SiteNode } from '../../cluster/site.ts';
import { stepId } from '../../plan/step-draft.ts';
import type { StepDraft } from './step.ts';

const home = '/root/.ssh';
/**
 * The files that let root log in to the other nodes. The key has a name of its own, so that root's other keys are not touched.
 */
export const nodeSshPaths = {
  key: nodeSshKeyFile,
  config: `${home}/config`,
  authorizedKeys: `${home}/authorized_keys`,
  knownHosts: `${home}/known_hosts`,
} as const;

/** The facts to gather from each node: whether it has the SSH key, which is removed once the spec disables `mutualTrust`. */
export const nodeSshFactsNeeds: FactsNeeds = { paths: [nodeSshPaths.key] };

/**
 * Sets up passwordless root SSH between the nodes, if the spec enables `mutualTrust`: each node receives a key that all others
 * accept, and all host keys. Otherwise it removes the keys from the nodes that have them.
 * @param site its `trust` has each node's public SSH key; undefined if `mutualTrust` is off
 */
export function nodeSshSteps(site: Pick<Site, 'nodes' | 'nodeSshPublicKeys'>): StepDraft[] {
  const blocks = sshConfigBlocks(site);
  const isEnabled = site.nodeSshPublicKeys !== undefined;
  return site.nodes
    .filter((node) => isEnabled || node.facts.present.includes(nodeSshPaths.key))
    .map((node) => ({
      phase: 'trust',
      kind: core.trust,
      node,
      needs: [stepId(core.prepare, node)],
      // the removal of unused keys must not be skipped
      skippable: isEnabled,
      resources: isEnabled ? [...privateKeyResources(node), ...blocks] : [...blocks, { kind: 'absent', path: nodeSshPaths.key }],
    }));
}

const privateKeyResources = ({ name }: SiteNode): Resource[] => [
  { kind: 'directory', path: home, mode: 0o700 },
  { kind: 'file', path: nodeSshPaths.key, mode: 0o600, content: [secret(nodeSshKeyName(name))] },
];

/** The managed blocks in authorized_keys, known_hosts and the SSH config: the same on every node, and empty without keys. */
function sshConfigBlocks({ nodes, nodeSshPublicKeys: publicKeys }: Pick<Site, 'nodes' | 'nodeSshPublicKeys'>): Resource[] {
  const block = (path: string, lines: readonly string[]): Resource => ({
    kind: 'text-block',
    path,
    block: 'barque',
    lines: publicKeys === undefined ? [] : lines,
  });
  const names = nodes.flatMap(sshHostNames);
  return [
    block(
      nodeSshPaths.authorizedKeys,
      nodes.flatMap(({ name }) => [publicKeys?.get(name)].flatMap((key) => (key === undefined ? [] : [`${key} barque ${name}`]))),
    ),
    block(
      nodeSshPaths.knownHosts,
      nodes.flatMap((node) =>
        (node.facts.sshHostKeys ?? []).map((key) => `${sshHostNames(node).map(inKnownHosts(node)).join(',')} ${key}`),
      ),
    ),
    block(nodeSshPaths.config, [
      `Host ${names.join(' ')}`,
      `  IdentityFile ${nodeSshPaths.key}`,
      ...nodes
        .filter(({ port }) => port !== 22)
        .flatMap((node) => [`Host ${sshHostNames(node).join(' ')}`, `  Port ${node.port}`]),
    ]),
  ];
}

/** The names under which other nodes log in to a node. */
const sshHostNames = ({ hostname, nodeAddress, address }: SiteNode): string[] => [...new Set([hostname, nodeAddress, address])];

/** Formats a host name as known_hosts requires for the node's SSH port. */
const inKnownHosts =
  ({ port }: SiteNode) =>
  (name: string): string =>
    port === 22 ? name : `[${name}]:${port}`;
