import assert from 'node:assert/strict';
import { flannelManifest } from '../../../shared/components/network/flannel/manifest.ts';
import { findImage } from '../../../shared/bundle/find.ts';
import type { BundleManifest } from '../../../shared/model/bundle.ts';
import { type ClusterSpec, clusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { labSpec } from '../lab.ts';
import { describeExit } from './barque.ts';
import { modifyBundleCopy } from './changed-bundle.ts';
import { checkReapplyIsNoOp, changedSteps, prepareLab, expectSuccess } from './deploy.ts';
import type { Operator, Spec } from './operator.ts';
import { type Cluster, verifyClusterExternally } from './verify-cluster.ts';
import type { Scenario, Stage } from './stage.ts';

const file = 'own-network.yaml';

/** The pod network comes from a manifest in the bundle. It is Flannel's, because its programs can be built for the lab. */
export const ownNetwork: Scenario = {
  name: 'own-network',
  shows:
    "a CNI plugin from the operator's own manifest: its images are found, its pods are awaited, and a misspelt field is refused",
  minutes: 20,
  run: async (stage) => {
    const cluster = await prepareLab(stage);
    await checkMisspeltFieldRefused(stage, cluster);
    const operator = await withOwnNetwork(stage, cluster, labSpec(cluster.nodes));
    const ended = await stage.step('apply with the corrected manifest', () => expectSuccess(operator.run('apply')));
    assert.ok(changedSteps(ended).includes('network-manifest/m1'), changedSteps(ended).join(', '));
    await verifyClusterExternally(stage, { ...cluster, operator });
    await checkReapplyIsNoOp(stage, operator);
  },
};

/** Manifests are applied without kubectl's validation. This shows that the API server still refuses what it does not know. */
async function checkMisspeltFieldRefused(stage: Stage, cluster: Cluster): Promise<void> {
  await stage.step('a misspelt field in the manifest is refused, and named', async () => {
    const misspelt = (text: string) => text.replace('hostNetwork:', 'hostNetwrok:');
    const operator = await withOwnNetwork(stage, cluster, labSpec(cluster.nodes), misspelt);
    const ended = await operator.run('apply');
    const refusal = ended.problems.find(({ code }) => code === 'manifest.refused');
    assert.match(refusal?.evidence?.join('\n') ?? '', /hostNetwrok/, describeExit(ended));
  });
}

/** Writes a spec whose CNI plugin is a custom manifest, and returns an operator whose bundle contains that manifest. */
export async function withOwnNetwork(
  stage: Stage,
  { operator, version }: Cluster,
  spec: Spec,
  edit = (text: string) => text,
): Promise<Operator> {
  const { endpoint } = clusterSpec.parse(spec);
  const bundle = await modifyBundleCopy(stage, operator.bundle, async (parts, { store }) => {
    const text = edit(manifestFor({ schema: 'barque-bundle/v1', kubernetes: version, parts: [...parts] }, endpoint));
    return [...parts, { kind: 'file', name: file, arch: 'any', text, ...(await store(Buffer.from(text))) }];
  });
  const configuration = '10-flannel.conflist';
  const plugin = { kind: 'manifest', file, configuration, namespace: 'kube-flannel', ports: 'udp/8472' } as const;
  await operator.writeSpec({ ...spec, network: { plugin } });
  return operator.with({ bundle });
}

function manifestFor(bundle: BundleManifest, endpoint: ClusterSpec['endpoint']): string {
  const imageName = (repository: string): string => {
    const found = findImage(bundle, repository);
    if (found === undefined) throw new Error(`the bundle has no ${repository}`);
    return found.name;
  };
  return flannelManifest({ podSubnet: '10.244.0.0/16', endpoint }, 'vxlan', {
    flannel: imageName('ghcr.io/flannel-io/flannel'),
    plugin: imageName('ghcr.io/flannel-io/flannel-cni-plugin'),
  });
}
