import assert from 'node:assert/strict';
import { labSpec, onNode } from '../lab.ts';
import { checkReapplyIsNoOp, changedSteps, expectSuccess } from './deploy.ts';
import { persistentKeys } from './etcd.ts';
import { getObjects, isReady, kubectlOutside } from './kubectl.ts';
import { newestBackup } from './operator.ts';
import { verifyClusterExternally } from './verify-cluster.ts';

import { reinstall } from './in-use/damage.ts';
import { onStandardCluster, type SharingScenario } from './shared-cluster.ts';
import { until } from './until.ts';

const backups = '/var/lib/barque/backups';

/** Changes the backup schedule of an existing cluster, and restores the newest one after two masters are lost. */
export const scheduledBackup: SharingScenario = {
  name: 'scheduled-backup',
  shows:
    'an existing cluster makes a backup every minute, on one master at a time; two disks are emptied: the newest is restored, and both masters are replaced',
  minutes: 30,
  ...onStandardCluster('external', 'changed', async (stage, cluster) => {
    const { lab, step, check, say, signal } = stage;

    const { operator, nodes } = cluster;
    const masters = nodes.filter(({ role }) => role === 'master').map(({ name }) => name);
    const kubectl = await kubectlOutside(stage, operator, cluster.version);
    const barque = (...args: string[]) => expectSuccess(operator.operate(args).ended);

    await operator.writeSpec({ ...labSpec(nodes), backup: { interval: '24h', retention: 2 } });
    await step('apply: a backup every day', async () => {
      const changed = changedSteps(await expectSuccess(operator.run('apply')));
      assert.deepEqual(
        changed.sort(),
        ['hand-over', 'scheduled-backup'].flatMap((step) => masters.map((name) => `${step}/${name}`)),
      );
    });
    await check('the backup timer fires at the same time on every master', async () => {
      const next = await Promise.all(
        masters.map((name) => onNode(lab, name, 'systemctl show -p NextElapseUSecRealtime --value barque-backup.timer')),
      );
      assert.match(next[0] ?? '', /:00:00/);
      assert.equal(new Set(next).size, 1, next.join(', '));
    });

    await kubectl(['create', 'configmap', 'sentinel']);
    const snapshots = async () => {
      const found = await Promise.all(masters.map((name) => onNode(lab, name, `ls ${backups}`)));
      return found.flatMap((text) => text.split('\n').filter(Boolean));
    };
    const dropIn = '/run/systemd/system/barque-backup.timer.d';
    const onMasters = (command: string) =>
      Promise.all(
        masters.map((name) => onNode(lab, name, `${command}; systemctl daemon-reload; systemctl restart barque-backup.timer`)),
      );
    await step('the timers are set to every minute: each time one master makes a snapshot', async () => {
      await onMasters(`mkdir -p ${dropIn}; printf '[Timer]\\nOnCalendar=minutely\\nAccuracySec=1\\n' >${dropIn}/lab.conf`);
      const hasTwoSnapshots = async () =>
        (await snapshots()).filter((name) => name.endsWith('.db')).length >= 2 ? true : undefined;
      await until('two snapshots', 150, hasTwoSnapshots, signal, 2000);
      await onMasters(`rm -r ${dropIn}`);
      const minutes = (await snapshots()).map((name) => name.slice(0, 'YYYYMMDD-hhmm'.length));
      assert.deepEqual([minutes.length, new Set(minutes).size], [2, 2]);
    });
    const keys = await persistentKeys(lab, 'm2', 'external');
    await check('only root can read the snapshots', async () => {
      const modes = await Promise.all(masters.map((name) => onNode(lab, name, `find ${backups} -perm /077`)));
      assert.equal(modes.join(''), '');
    });
    await check('no snapshot is made where the disk is nearly full', async () => {
      const full = `sed 's/+ 1048576/+ 1048576000000/' /etc/barque/backup-etcd | sh`;
      const ended = await Promise.all(masters.map((name) => onNode(lab, name, `${full} >/dev/null 2>&1; echo $?`)));
      assert.deepEqual(ended.map((text) => text.trim()).sort(), ['0', '0', '1']);
      assert.equal((await snapshots()).length, 2);
    });

    await kubectl(['delete', 'configmap', 'sentinel']);
    await step('barque backup --fetch', () => barque('backup', '--fetch'));
    const name = await newestBackup(operator);
    await step('the disks of m1 and m3 are emptied', () => Promise.all(['m1', 'm3'].map((node) => reinstall(stage, node))));
    const restored = await step('barque restore', () => barque('restore', name, '--confirm', 'lab'));
    await check(`the same ${keys.length} keys are restored, including one that was deleted after the backup`, async () => {
      assert.ok(keys.includes('/registry/configmaps/default/sentinel'));
      assert.deepEqual(await persistentKeys(lab, 'm2', 'external'), keys);
    });
    const areTwoNotReady = async () => (await getObjects(kubectl, 'nodes')).filter(isReady).length === 2 || undefined;
    await step('Kubernetes marks both masters NotReady', () => until('two nodes are Ready', 120, areTwoNotReady, signal, 2000));
    const replaced = await step('barque node replace m1,m3', () => barque('node', 'replace', 'm1,m3', '-b', operator.bundle));
    say(`        restored in ${restored.seconds.toFixed(0)} s, both masters replaced in ${replaced.seconds.toFixed(0)} s`);
    await verifyClusterExternally(stage, cluster);
    await checkReapplyIsNoOp(stage, operator);
  }),
};
