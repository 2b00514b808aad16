import { afterEach, describe, expect, it } from 'vitest';
import { allKubeadmBinaries } from '../../../shared/catalog/kubeadm-binaries.ts';
import { legacyKeyBackups } from '../../../shared/model/key-files.ts';
import { layout } from '../../../shared/model/layout.ts';
import { collectCertificateInventory } from '../cluster/certificates/inventory.ts';
import { loadClusterPki } from '../cluster/material/cluster-material.ts';
import { openBundle } from '../bundle/bundle.ts';
import { prepareDeployment } from '../operations/apply/plan.ts';
import { statPaths } from '../node/verbs.ts';
import { survey } from '../cluster/survey/survey.ts';
import { type Practice, startPractice } from './practice.fixture.ts';
import { savedCluster } from './saved-cluster.fixture.ts';

const { signal } = new AbortController();
const rejectSecrets = () => Promise.reject(new Error('no secret is wanted'));
let practice: Practice | undefined;
afterEach(() => practice?.close());

describe('deploying to simulated hosts', () => {
  it("installs certificates that the cluster's CAs signed", async () => {
    ({ practice } = await savedCluster(3, 1));
    const fleet = await practice.connect();
    const material = await loadClusterPki(practice.workspace);
    const found = await collectCertificateInventory(practice.spec, material?.certificates ?? {}, fleet, signal);
    await fleet.close();
    expect(found.filter(({ match }) => match === 'missing' || match === 'unreadable' || match === 'other')).toEqual([]);
    expect(found.filter(({ certificate }) => certificate?.signer === 'unknown')).toEqual([]);
  });

  it('leaves no private key in backups of files', async () => {
    ({ practice } = await savedCluster(1, 0));
    const fleet = await practice.connect();
    const keyPaths = [layout.superAdminConf, ...legacyKeyBackups({ master: true })];
    const [found] = await (fleet.nodes.get('master-1') ?? expect.unreachable()).request([statPaths(keyPaths)], signal);
    await fleet.close();
    expect(found).toEqual(keyPaths.map(() => ({ type: 'missing' })));
  });

  it('finds every binary that kubeadm needs', async () => {
    practice = await startPractice(1, 1, 1000, 'memory');
    const fleet = await practice.connect();
    const facts = await survey(practice.spec, fleet, signal);
    await fleet.close();
    expect([...facts.values()].map(({ programs }) => programs)).toEqual([allKubeadmBinaries, allKubeadmBinaries]);
  });

  it('plans a cluster of 100 hosts over SSH without warnings', async () => {
    practice = await startPractice(3, 97);
    const { spec, workspace, hosts } = practice;
    const fleet = await practice.connect();
    const options = {
      workspace,
      spec,
      fleet,
      bundle: await openBundle(hosts.bundle, signal),
      secrets: rejectSecrets,
      addToMask: () => undefined,
      accepted: [],
    };
    const { plan, warnings } = await prepareDeployment(options, signal);
    await fleet.close();
    expect(warnings).toEqual([]);
    expect(new Set(plan.steps.map((step) => step.host)).size).toBe(100);
  });
});
