import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { findImage } from '../../../shared/bundle/find.ts';
import { pinnedDigest } from '../../../shared/catalog/digests.ts';
import { repositories } from '../../../shared/catalog/repositories.ts';
import { localPath } from '../../../shared/components/application/local-path/definition.ts';
import { metallb } from '../../../shared/components/application/metallb/definition.ts';
import type { BundlePart } from '../../../shared/model/bundle.ts';
import { yaml } from '../../../shared/text/yaml.ts';
import { imageParts } from '../bundle/bundle.ts';
import { run } from '../command.ts';
import { component } from '../kit/kit.ts';
import { addOnRecipes } from '../kit/recipes.ts';
import { inLab, labSpec, networks, onNode } from '../lab.ts';
import { packChart } from './applications.ts';
import { type BundleBlobs, changedBundle } from './changed-bundle.ts';
import { applyAgain, prepare, succeeded } from './deploy.ts';
import { raise } from './firewall/raise.ts';
import { kubectlOutside } from './kubectl.ts';
import type { Scenario, Stage } from './stage.ts';
import { until } from './until.ts';

/** Volumes and LoadBalancer addresses by upstream's own manifests, with programs that are built from their sources. */
export const addOns: Scenario = {
  name: 'add-ons',
  shows:
    'behind firewalls, a chart gets a local volume and a LoadBalancer address: its page opens from outside, and outlives its pod',
  minutes: 30,
  run: async (stage) => {
    const { step, lab, signal } = stage;
    const cluster = await prepare(stage, { masters: 1 });
    const bundle = await step('a bundle with both add-ons and a chart', () =>
      changedBundle(stage, cluster.operator.bundle, async (parts, blobs) => {
        const image = findImage(
          { schema: 'barque-bundle/v1', kubernetes: cluster.version, parts: [...parts] },
          repositories.busybox,
        );
        const chart = await blobs.store(await packChart(stage, yaml(...page(image?.name ?? ''))));
        return [
          ...parts,
          ...(await published(stage, blobs)),
          { kind: 'chart', name: 'page', version: '1.0.0', arch: 'any', ...chart },
        ];
      }),
    );
    const operator = cluster.operator.with({ bundle });
    const kubectl = await kubectlOutside(stage, operator, cluster.version);
    const apply = async (address: string, says: string) => {
      const applications = [
        { kind: 'local-path', path: '/data/volumes' } as const,
        { kind: 'metallb', addresses: [`${address}/32`] } satisfies { kind: 'metallb'; addresses: string[] },
        { kind: 'chart', chart: 'page', values: { says } } as const,
      ];
      await operator.writeSpec({ ...labSpec(cluster.nodes), applications });
      await succeeded(operator.run('apply'));
    };
    const shows = (address: string, text: string) => {
      const fetch = ['curl', '--silent', '--fail', '--noproxy', '*', '--max-time', '2', `http://${address}/`];
      return until(`the page at ${address}`, 60, async () => (assert.equal(await inLab(lab, fetch), text), true), signal);
    };
    const [first, second] = [`${networks[0]}.200`, `${networks[0]}.201`];

    await step('each node raises a firewall', async () => {
      for (const node of cluster.nodes) await raise(stage, node, 'nftables');
    });
    await step('apply with both add-ons and the chart', () => apply(first, 'one'));
    await step('the page opens from outside, at the address of the pool', () => shows(first, 'one\n'));
    await step('it is in the directory of the spec', async () => {
      assert.equal(await onNode(lab, 'w1', 'cat /data/volumes/*/index.html'), 'one\n');
    });
    await step('the speakers know each other', async () => {
      const logs = await kubectl(['logs', '-n', 'metallb-system', '-l', 'component=speaker', '--tail=-1']);
      assert.equal(logs.match(/"node event":"NodeJoin"/g)?.length, cluster.nodes.length ** 2, logs);
    });
    await applyAgain(stage, operator);
    await step('another pool and another value are applied', () => apply(second, 'two'));
    await step('the new pod has what the first one wrote, at the new address', () => shows(second, 'one\ntwo\n'));
  },
};

/** The manifests of the add-ons as the Go modules have them, which must be those that the catalogue knows, and their images. */
async function published({ lab, say, signal }: Stage, blobs: BundleBlobs): Promise<BundlePart[]> {
  const parts: BundlePart[] = [];
  const programs = new Map<string, string>();
  for (const [choice, recipe] of [
    [localPath, addOnRecipes.localPath],
    [metallb, addOnRecipes.metallb],
  ] as const) {
    const built = await component(lab, recipe, say, signal);
    for (const name of Object.keys(recipe.programs)) programs.set(name, join(built, name));
    const source = choice.published?.url ?? '';
    const module = `${recipe.module ?? ''}@v${recipe.version}`;
    await run('go', ['mod', 'download', module], { cwd: built, signal });
    const sources = join((await run('go', ['env', 'GOMODCACHE'])).trim(), module);
    const bytes = await readFile(join(sources, source.split(`/v${recipe.version}/`)[1] ?? ''));
    const stored = await blobs.store(bytes);
    assert.equal(stored.digest, pinnedDigest(source));
    parts.push({ kind: 'file', name: basename(source), arch: 'any', source, text: bytes.toString(), ...stored });
  }
  const image = (repository: string, version: string, program: string) => ({
    name: `${repository}:v${version}`,
    layers: [{ files: { [`usr/bin/${program}`]: program } }],
    entrypoint: [`/usr/bin/${program}`],
  });
  const images = [
    image('docker.io/rancher/local-path-provisioner', addOnRecipes.localPath.version, 'local-path-provisioner'),
    ...['controller', 'speaker'].map((name) => image(`quay.io/metallb/${name}`, addOnRecipes.metallb.version, name)),
  ];
  return [...parts, ...(await imageParts(blobs.directory, programs, images, signal))];
}

/** A web server behind a LoadBalancer. Each of its pods adds a line to the page in its volume. */
function page(image: string) {
  const [metadata, labels] = [{ name: 'page' }, { app: 'page' }];
  const container = {
    ...{ name: 'page', image, env: [{ name: 'SAYS', value: '{{ .Values.says }}' }] },
    command: ['sh', '-c', 'echo "$SAYS" >>/page/index.html && exec httpd -f -p 8080 -h /page'],
    volumeMounts: [{ name: 'page', mountPath: '/page' }],
  };
  const volumes = [{ name: 'page', persistentVolumeClaim: { claimName: 'page' } }];
  const template = { metadata: { labels }, spec: { terminationGracePeriodSeconds: 0, containers: [container], volumes } };
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Mi' } } };
  const service = { type: 'LoadBalancer', selector: labels, ports: [{ port: 80, targetPort: 8080 }] };
  return [
    { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata, spec: claim },
    { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec: { selector: { matchLabels: labels }, template } },
    { apiVersion: 'v1', kind: 'Service', metadata, spec: service },
  ];
}
