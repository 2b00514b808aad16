import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { defaultVersion } from '../../../../shared/catalog/releases.ts';
import { addOnChoices, networkChoices } from '../../../../shared/components/chosen.ts';
import type { Requirements } from '../../../../shared/components/requirements.ts';
import type { FilePart } from '../../../../shared/model/bundle.ts';
import { layout } from '../../../../shared/model/layout.ts';
import { planSite } from '../../../../shared/operations/planner/plan.ts';
import { testPodManifest } from '../../../../shared/cluster/health/pod-network.ts';
import { clusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { type Site, assembleSite } from '../../../../shared/cluster/site.ts';
import { kubeadmConfigMap, kubeletConfigMap, kubeProxySettings } from '../../../../shared/templates/cluster-settings.ts';
import { buildTestBundle, clusterUid, buildAllFacts, buildTestSpec } from '../../../fixtures/site.ts';
import { hasKits, findMissingConda } from '../../kit/kit.ts';
import { condaForge } from '../../kit/recipes.ts';
import { addOnManifests, pinnedFile } from '../add-ons/parts.ts';
import type { Kubectl } from '../kubectl.ts';
import type { Scenario } from '../stage.ts';
import { until } from '../until.ts';
import { withApiServer } from './api-server.ts';

/** Settings of a spec that bring manifests of their own. */
interface Variant {
  readonly settings: object;
  readonly requires?: Requirements;
}

/** What the add-ons need beyond their kind. */
const required: Readonly<Record<string, object>> = {
  metallb: { addresses: ['10.0.0.200-10.0.0.220'] },
  nfs: { export: '10.0.0.9:/data' },
  monitoring: { storageClass: 'nfs' },
  velero: { url: 'https://s3.example', bucket: 'backups', accessId: 'KEY' },
};
const network = (plugin: object) => ({ network: { plugin } });
const published = networkChoices.flatMap(({ id, requires, published: file }) => (file ? [{ id, requires, url: file.url }] : []));
const variants: readonly Variant[] = [
  ...[{}, { backend: 'host-gw' }, { port: 8473 }].map((more) => ({ settings: network({ kind: 'flannel', ...more }) })),
  ...published.flatMap(({ id, requires }) =>
    [{}, { port: 8473 }].map((more) => ({ settings: network({ kind: id, ...more }), requires })),
  ),
  ...['haproxy', 'nginx'].map((balancer) => ({ settings: { endpoint: { kind: 'keepalived', address: '10.0.0.5', balancer } } })),
  { settings: { endpoint: { kind: 'node-local' } } },
  { settings: { hardening: 'strict' } },
  { settings: { runtime: { kind: 'containerd', classes: { nvidia: '/usr/bin/nvidia-container-runtime' } } } },
  ...addOnChoices.map(({ id, requires }) => ({ settings: { applications: [{ kind: id, ...required[id] }] }, requires })),
];

/** No Go module has these manifests, so they are taken from a directory. */
const localManifestPath = (url: string): string => join(process.env['BARQUE_LAB_MANIFESTS'] ?? '/nonexistent', basename(url));

/** Uses real API servers to validate every manifest, and so also each component's declared minimum version. */
export const manifests: Scenario = {
  name: 'manifests',
  shows: `every manifest that Barque writes or patches is applied to a real API server: ${condaForge.kubernetes} and the default version`,
  minutes: 45,
  isCached: hasKits(condaForge.kubernetes),
  lacks: async () => {
    const absent = published.map(({ url }) => url).filter((url) => !existsSync(localManifestPath(url)));
    return absent.length > 0 ? `directory BARQUE_LAB_MANIFESTS with ${absent.join(' and ')}` : await findMissingConda();
  },
  run: async (stage) => {
    const files = [
      ...(await addOnManifests(stage)),
      ...(await Promise.all(published.map(({ url }) => pinnedFile(url, localManifestPath(url))))),
    ];
    for (const version of [condaForge.kubernetes, defaultVersion])
      await withApiServer(stage, version, async (kubectl) => {
        const applied = new Set<string>();
        const apply = async (texts: readonly string[]): Promise<void> => {
          for (const input of texts)
            if (!applied.has(input)) {
              await applyTo(kubectl, input, stage.signal);
              applied.add(input);
            }
        };
        const refused: string[] = [];
        for (const { settings, requires: { kubernetes: range } = {} } of variants) {
          const applying = () => apply(collectManifests(buildSite(settings, version, files)));
          const fails = range?.outside === 'fails' && version.localeCompare(range.min, 'en', { numeric: true }) < 0;
          if (fails) refused.push(JSON.stringify(settings));
          await stage.check(
            `${version} ${fails ? 'rejects, as the component declares,' : 'accepts'} ${JSON.stringify(settings)}`,
            () => (fails ? assert.rejects(applying, /is invalid/) : applying()),
          );
        }
        await stage.check(`${version} accepts the pods of the health check, and changed settings`, async () => {
          const site = buildSite({}, version, files);
          await kubectl(['create', '-f', '-'], { input: JSON.stringify(kubeProxy) });
          await apply([
            testPodManifest(['m1', 'w1'], 'busybox:1', 'cluster.local'),
            kubeadmConfigMap(site),
            kubeletConfigMap(site.spec),
            kubeProxySettings(site.spec),
          ]);
        });
        stage.say(
          `        ${version}: ${applied.size} manifests accepted; ${refused.length} of ${variants.length} specs are refused, as declared`,
        );
      });
  },
};

/** A substitute for kubeadm's kube-proxy DaemonSet, which Barque patches. */
const labels = { 'k8s-app': 'kube-proxy' };
const kubeProxy = {
  apiVersion: 'apps/v1',
  kind: 'DaemonSet',
  metadata: { name: 'kube-proxy', namespace: 'kube-system' },
  spec: {
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: { containers: [{ name: 'kube-proxy', image: 'kube-proxy' }] } },
  },
};

/** A site whose bundle has upstream's manifests, with their images. */
function buildSite(settings: object, version: string, files: readonly FilePart[]): Site {
  const spec = clusterSpec.parse({ ...buildTestSpec(), kubernetes: { version }, ...settings });
  const addOnRepositories = addOnChoices.flatMap(({ images }) => images.map(({ repository }) => repository));
  return assembleSite(spec, clusterUid, buildAllFacts(spec), buildTestBundle(spec, files, addOnRepositories));
}

/** What a deployment applies, and its static pods. */
const collectManifests = (site: Site): string[] =>
  planSite(site)
    .steps.flatMap(({ resources }) => resources)
    .flatMap((one) => {
      if (one.kind !== 'manifest' && !(one.kind === 'file' && one.path.startsWith(`${layout.staticPods}/`))) return [];
      assert.ok(typeof one.content === 'string', `${one.path} has values that are filled in later`);
      return [one.content];
    });

/** Applies as Barque does, but with strict validation. A kind that was just defined takes a moment to be served. */
async function applyTo(kubectl: Kubectl, input: string, signal: AbortSignal): Promise<void> {
  // a static pod cannot be changed, and the variants give it the same name
  const once = /^kind: Pod$/m.test(input) && !input.includes('\n---') ? ['--dry-run=server'] : [];
  const args = ['apply', '--server-side', '--force-conflicts', '--field-manager=barque', '--validate=strict', ...once, '-f', '-'];
  const attempt = () =>
    kubectl(args, { input }).then(
      () => 'applied' as const,
      (error: unknown) => (/no matches for kind/.test(String(error)) ? undefined : new Error(String(error))),
    );
  const outcome = await until('its kinds to be served', 30, attempt, signal);
  if (outcome instanceof Error) throw outcome;
}
