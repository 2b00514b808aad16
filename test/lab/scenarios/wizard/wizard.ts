import assert from 'node:assert/strict';
import { X509Certificate } from 'node:crypto';
import { mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import PizZip from 'pizzip';
import { defaultVersion } from '../../../../shared/catalog/releases.ts';
import { healthLabels } from '../../../../shared/health/problems/labels.ts';
import { layout } from '../../../../shared/model/layout.ts';
import { provideBrowser } from '../../../e2e/prerequisites.ts';
import { labSpec, off, onNode, up, type LabNode } from '../../lab.ts';
import { newOperator } from '../operator.ts';
import { verifyClusterExternally } from '../verify-cluster.ts';
import type { Scenario, Stage } from '../stage.ts';
import { openWizard } from './browser.ts';
import {
  beginReplacement,
  readRunHistory,
  waitForOverviewTexts,
  checkMasterScreen,
  checkNodesScreen,
  runReplacement,
} from './console.ts';
import {
  acceptHosts,
  createCluster,
  reloadDuringRun,
  exportAll,
  fillNetwork,
  fillNodes,
  checkCertificatesScreen,
  passChecks,
  readPlan,
  renewAll,
  confirmAndStart,
  waitForDeployment,
} from './screens.ts';

/** The directory for pictures of the screens. */
const pictures = join('coverage', 'lab-wizard');
const version = defaultVersion;
const name = 'prod';

const caPath = `${layout.kubernetesPki}/ca.crt`;
const certificates = [
  caPath,
  ...['apiserver', 'apiserver-kubelet-client', 'front-proxy-client'].map((leaf) => `${layout.kubernetesPki}/${leaf}.crt`),
  ...['server', 'peer', 'client'].map((leaf) => `${layout.etcdPki}/${leaf}.crt`),
];

/** The serial numbers of the certificates on the masters, by node and path, read from the files. */
async function readSerials({ lab }: Stage, nodes: readonly LabNode[]): Promise<ReadonlyMap<string, string>> {
  const serials = new Map<string, string>();
  for (const { name: node } of nodes.filter(({ role }) => role === 'master'))
    for (const path of certificates)
      serials.set(`${node}:${path}`, new X509Certificate(await onNode(lab, node, `cat ${path}`)).serialNumber);
  return serials;
}

/** Deploys with the wizard, typing only what the screens ask for. */
export const wizard: Scenario = {
  name: 'wizard',
  shows:
    'a real browser goes through the wizard on bare nodes to the exported cluster; in the console it renews the certificates, reads a node’s logs, and replaces a lost master',
  minutes: 35,
  lacks: async () => ((await provideBrowser()) === undefined ? 'chromium' : undefined),
  run: async (stage) => {
    const { lab, step, say, signal } = stage;
    const browser = await provideBrowser();
    if (browser === undefined) throw new Error('this machine has no chromium');
    const hosts = await step('lab up', () => up(lab, { bare: true, masters: 4, signal }));
    const without = (absent: string) => hosts.filter((host) => host.name !== absent);
    const nodes = without('m4');
    const spec = labSpec(nodes, { kubernetes: version });
    const operator = await step(`bundle of ${version}`, () => newOperator(stage, version, spec));
    await mkdir(pictures, { recursive: true });
    const { page, pageErrors, close } = await step('start the web server and a browser', () =>
      openWizard(stage, browser, operator.directory),
    );
    const screen = async <T>(title: string, picture: string, work: () => Promise<T>): Promise<T> =>
      step(title, async () => {
        try {
          return await work();
        } finally {
          await page.screenshot({ path: join(pictures, `${picture}.png`) }).catch(() => undefined);
        }
      });
    try {
      await screen('create a cluster and verify its bundle', '1-bundle', () => createCluster(page, name, operator.bundle));
      await screen('paste the node table and save the passwords in the vault', '2-nodes', () => fillNodes(page, spec.nodes));
      await screen('accept the host keys', '3-hosts', () => acceptHosts(page));
      await screen('enter the VIP and the advanced settings', '4-network', () => fillNetwork(page, spec));
      await screen('preflight finds no blocker', '5-checks', () => passChecks(page));
      await screen('the plan lists the changes by host', '6-confirm', () => readPlan(page, ['m1', 'm2, m3', 'w1']));
      await screen("the deployment starts after the cluster's name is typed", '7-begun', () => confirmAndStart(page, name));
      await screen('the UI is reloaded, and shows the run again', '8-back', () => reloadDuringRun(page));
      await screen('the deployment finishes', '9-hand-over', () => waitForDeployment(page, 10));
      await screen('the export is one zip without private keys', '10-exported', async () => {
        const { files } = new PizZip(await readFile(await exportAll(page)));
        assert.ok(files['cluster.yaml'] && files['report.zh.md'], `it has ${Object.keys(files).join(', ')}`);
        for (const [path, file] of Object.entries(files)) assert.ok(!file.asText().includes('PRIVATE KEY'), path);
        const report = files['report.en.md']?.asText() ?? '';
        for (const node of nodes) assert.ok(report.includes(node.name), `the report does not name ${node.name}`);
      });
      const before = await readSerials(stage, nodes);
      await screen('the certificate check finds no problem', '11-certificates', () => checkCertificatesScreen(page));
      await screen('the renewal of all certificates finishes', '12-renewed', () => renewAll(page, 5));
      await step('every leaf certificate on the masters is new, and the CA is unchanged', async () => {
        const after = await readSerials(stage, nodes);
        for (const [location, serial] of before)
          assert.equal(
            after.get(location) === serial,
            location.endsWith(caPath),
            `${location}: ${serial}, then ${after.get(location) ?? '-'}`,
          );
        say(`        ${before.size} certificates`);
      });
      const waitForHealthyOverview = () =>
        waitForOverviewTexts(page, healthLabels.en.verdicts.healthy, '4 of 4', 'The cluster can tolerate the loss of 1 master.');
      await screen('the overview shows a healthy cluster', '13-overview', waitForHealthyOverview);
      await screen('the node list shows memory and disk usage', '14-nodes', () => checkNodesScreen(page, nodes.length, version));
      await screen('a master’s page shows its conditions, pods, events and logs', '15-node', () => checkMasterScreen(page, 'm1'));
      await screen('m1 loses power: the overview shows that no further master may fail', '16-lost', async () => {
        await off(lab, 'm1');
        await waitForOverviewTexts(
          page,
          healthLabels.en.degraded,
          'The cluster cannot tolerate another master failure.',
          '3 of 4',
        );
      });
      const spare = hosts.find((host) => host.name === 'm4')?.addresses[0] ?? '';
      await screen('enter the address of the replacement host', '17-replace', () => beginReplacement(page, 'm1', spare));
      await screen('the replacement of m1 finishes', '18-replaced', () => runReplacement(page, 'm1'));
      await screen('the history names every run', '19-history', async () =>
        assert.deepEqual(await readRunHistory(page), [
          ...['Replacement, step 2 of 2: m1', 'Replacement, step 1 of 2: m1'],
          ...['Renewal', 'Deployment'],
        ]),
      );
      await screen('the overview shows a healthy cluster again', '20-overview', waitForHealthyOverview);
      assert.deepEqual(pageErrors, [], 'the page logged errors');
    } finally {
      await close();
    }
    await verifyClusterExternally(stage, {
      operator: operator.with({ workspace: join(operator.directory, name) }),
      nodes: without('m1'),
      version,
      topology: 'external',
      nic: 1,
      vipHolderCount: 1,
    });
  },
};
