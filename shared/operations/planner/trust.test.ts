import { expect, test } from 'vitest';
import { buildTestBundle, clusterUid, buildAllFacts, buildTestSpec } from '../../../test/fixtures/site.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { type Site, assembleSite } from '../../cluster/site.ts';
import { planSite } from './plan.ts';
import { nodeSshSteps, nodeSshPaths } from './trust.ts';
import { releasedKindName } from '../../plan/resources/released-names.ts';

const spec = buildTestSpec({ masters: 3, workers: 1 });
const facts = (present: readonly string[] = []) =>
  new Map(
    [...buildAllFacts(spec)].map(([name, hostFacts]) => [
      name,
      { ...hostFacts, sshHostKeys: [`ssh-ed25519 HOST${name}`], present: [...hostFacts.present, ...present] },
    ]),
  );
const site = (change: Partial<Site> = {}, present: readonly string[] = []): Site => ({
  ...assembleSite(spec, clusterUid, facts(present), buildTestBundle(spec)),
  ...change,
});
const keys = new Map(spec.nodes.map(({ name }) => [name, `ssh-ed25519 KEY${name}`]));
const text = (resource: Resource): string =>
  'lines' in resource
    ? `${releasedKindName(resource.kind)} ${resource.path}\n${resource.lines.map((line) => `    ${line}\n`).join('')}`
    : `${releasedKindName(resource.kind)} ${'path' in resource ? resource.path : ''}\n`;

test('with SSH trust, every node receives its own key and all public keys after it is prepared', async () => {
  const steps = nodeSshSteps(site({ nodeSshPublicKeys: keys }));
  expect(steps.map(({ node, needs }) => [node.name, needs])).toEqual(spec.nodes.map(({ name }) => [name, [`prepare/${name}`]]));
  await expect(
    steps
      .slice(0, 2)
      .map(({ node, resources }) => `== ${node.name}\n${resources.map(text).join('')}`)
      .join(''),
  ).toMatchFileSnapshot('golden/trust-3-1.txt');
  expect(JSON.stringify(steps[0]?.resources)).toContain('pki.ssh.m1.key');
});

test('SSH trust is not set up unless the spec enables it', () => {
  expect(planSite(site()).steps.filter((step) => step.phase === 'trust')).toEqual([]);
});

test('disabling SSH trust removes it from the nodes that have it, the private key last', () => {
  const steps = nodeSshSteps(site({}, [nodeSshPaths.key]));
  expect(steps).toHaveLength(4);
  const { authorizedKeys, knownHosts, config, key } = nodeSshPaths;
  expect(steps[0]?.resources).toEqual([
    ...[authorizedKeys, knownHosts, config].map((path) => ({ kind: 'text-block', path, block: 'barque', lines: [] })),
    { kind: 'absent', path: key },
  ]);
});
