import assert from 'node:assert/strict';
import { mkdir, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { run } from '../../command.ts';
import { labSpec, onNode } from '../../lab.ts';
import { program } from '../barque.ts';
import { checkReapplyIsNoOp, prepareLab, expectSuccess } from '../deploy.ts';
import { verifyClusterExternally } from '../verify-cluster.ts';
import type { Scenario, Stage } from '../stage.ts';
import { buildAndCheckBundle } from './build.ts';
import { checkBuildFromDvds } from './dvd.ts';
import { checkDoctorFindsDefects } from './doctor.ts';
import { openInternet } from './internet.ts';
import { checkAirGap } from './air-gap.ts';
import { installBundleTools } from './tools.ts';

/** Builds a bundle from real servers on loopback, copies it, and deploys it in a network that only has the nodes. */
export const bundle: Scenario = {
  name: 'bundle',
  shows:
    'a bundle is built from a registry, a web server, apt and rpm repositories and DVDs; a killed build resumes; doctor finds ten missing parts; it is deployed offline',
  minutes: 25,
  run: async (stage) => {
    const { step, signal } = stage;
    const directory = await stage.directory();
    await step('install docker-registry, skopeo, createrepo_c, rpm, gpg and xorriso', () => installBundleTools(signal));
    const internet = await openInternet(stage, directory);
    try {
      const site = await buildAndCheckBundle(stage, directory, internet);
      await checkBuildFromDvds(stage, directory, internet, site);
      const cluster = await prepareLab(stage, { bare: true });
      await checkAirGap(stage, cluster, internet);
      await checkDoctorFindsDefects(stage, cluster, { site, directory, internet });
      await internet.close();
      const operator = cluster.operator.with({
        bundle: await splitOntoMedium(stage, site, join(cluster.operator.directory, 'stick')),
      });
      await operator.writeSpec({ ...labSpec(cluster.nodes, { etcd: 'stacked' }), packages: ['app'] });
      await step(`apply from the split bundle: ${cluster.nodes.length} bare nodes`, () => expectSuccess(operator.run('apply')));
      await step("the spec's OS package and its dependency are installed on every node", async () => {
        const query = "dpkg-query -W -f '${Package} ${Version} ${db:Status-Status}\\n' app app-lib";
        for (const { name } of cluster.nodes)
          assert.equal(await onNode(stage.lab, name, query), 'app 1.0-1 installed\napp-lib 1.0-1 installed\n', name);
      });
      await verifyClusterExternally(stage, { ...cluster, operator, topology: 'stacked' });
      await checkReapplyIsNoOp(stage, operator);
    } finally {
      await internet.close();
    }
  },
};

/** Copies the bundle in parts, as onto a FAT32 medium, removes the original, and returns the path of the first part. */
async function splitOntoMedium({ step, signal }: Stage, site: string, medium: string): Promise<string> {
  const out = join(medium, 'site.barque');
  return await step('split the bundle into parts of 64 MiB, and delete the original', async () => {
    await mkdir(medium);
    await run(process.execPath, [program, 'bundle', 'split', site, '--size', '64M', '-o', out], { signal });
    await rm(dirname(site), { recursive: true });
    return `${out}.001`;
  });
}
