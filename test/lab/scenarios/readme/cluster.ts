import assert from 'node:assert/strict';
import { appendFile } from 'node:fs/promises';
import { join } from 'node:path';
import { dump } from 'js-yaml';
import { defaultVersion } from '../../../../shared/catalog/releases.ts';
import { inLab, labSpec, onNode, password, signingKeys, sshArgv, up, type LabNode } from '../../lab.ts';
import { prioritizeProbed } from '../drill/measured.ts';
import type { Scenario, Stage } from '../stage.ts';
import { upgradeBundle } from '../upgrade/bundle.ts';
import { followReadme } from './user.ts';

/** The README's deployment guide for a highly available cluster. Its spec gets the settings that containers need, and nothing else. */
export const readmeCluster: Scenario = {
  name: 'readme-cluster',
  shows: `the README's commands on a terminal: three masters and a worker that are shown to be awkward; status, the drill, and an upgrade of runc with its downtime`,
  minutes: 40,
  expectedSeconds: 600,
  run: async (stage) => {
    const { lab, step, check, say, signal } = stage;
    const nodes = await step('lab up', () => up(lab, { bare: true, signal }));
    await step('the nodes are awkward', () => Promise.all(nodes.map((node) => assertAwkward(stage, node))));
    const user = await followReadme(
      stage,
      nodes.map(({ name, role, addresses: [address = ''] }) => `${address} ${name} ${role}`),
    );
    const screens = new Map<string, string>();
    for (const line of [...user.commands.onSite, ...user.commands.verify]) {
      screens.set(line.split(/\s+/)[1] ?? '', await user.type(line));
      if (line.includes(' spec new')) await appendFile(join(user.directory, 'prod.yaml'), dump({ merge: labSpec(nodes).merge }));
    }
    await check('the plan warns of the silent nameserver, and status has probed the Services', () => {
      assert.match(screens.get('plan') ?? '', /nameserver/i);
      assert.doesNotMatch(screens.get('status') ?? '', /were not checked/);
      return Promise.resolve();
    });
    const stopPrioritizing = await prioritizeProbed(lab);
    await user.type('barque drill -w prod.barque --yes').finally(stopPrioritizing);
    const next = await step('a bundle with another runc', () => upgradeBundle(stage, defaultVersion, defaultVersion, 'runc'));
    await user.type(`barque bundle trust ${(await signingKeys(lab, signal)).trusted}`);
    const screen = await user.type(`barque upgrade -w prod.barque -b ${next} --yes`);
    await check('the upgrade has measured the API and DNS', () => {
      const measured = screen.match(/\S[^\n]*: \d+ of [1-9]\d* requests failed, longest outage [\d.]+ s/g) ?? [];
      for (const line of new Set(measured)) say(`        ${line}`);
      assert.equal(new Set(measured).size, 2, screen);
      return Promise.resolve();
    });
    await user.type('barque status -w prod.barque');
  },
};

/** Looks at a node from a session like Barque's, so that a trait without effect fails here instead of passing everywhere. */
async function assertAwkward({ lab, signal }: Stage, node: LabNode): Promise<void> {
  const ssh = sshArgv(lab, node).map((word) => word.replace(/^SetEnv=.*/, 'Compression=no'));
  const asOps = `printf '%s\\n' ${password} | sudo -S -p '' sh -c umask`;
  const session = await inLab(lab, [...ssh, `umask; ls /none 2>&1; echo $https_proxy; su ops -c "${asOps}"`], { signal });
  assert.match(session, /^0077\n.*没有那个文件或目录\nhttp:\S+\n0077\n$/);
  await assert.rejects(
    inLab(lab, [...ssh.slice(0, -1), '-W', '127.0.0.1:22', ...ssh.slice(-1)], { signal }),
    /stdio forwarding failed/,
  );
  const state = await onNode(
    lab,
    node.name,
    `timeout 2 getent hosts example; echo $?; findmnt -rno TARGET,OPTIONS | grep -cE '^/(tmp|var/tmp|dev/shm|run) .*noexec'; nmcli -g GENERAL.CONNECTION device show eth0`,
  );
  assert.equal(state, '124\n4\nnic0\n');
}
