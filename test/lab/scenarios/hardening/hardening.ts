import assert from 'node:assert/strict';
import { labSpec } from '../../lab.ts';
import { describeExit } from '../barque.ts';
import { checkReapplyIsNoOp, expectSuccess } from '../deploy.ts';
import { kubectlOutside } from '../kubectl.ts';
import { verifyClusterExternally } from '../verify-cluster.ts';

import { onStandardCluster, type SharingScenario } from '../shared-cluster.ts';
import { whileWriting } from '../while-writing.ts';
import { verifyStrictHardening, countSecretsInEtcd, findHoldersWhileAllHang, yieldsToWorker } from './checks.ts';

/** Changes a running cluster to strict hardening, and back to standard. */
export const hardening: SharingScenario = {
  name: 'hardening',
  shows:
    'a running cluster loses its default protections, gets strict hardening, with Barque killed midway, and standard hardening again: Secrets are decrypted and encrypted, no write is lost',
  minutes: 45,
  ...onStandardCluster('external', 'changed', async (stage, cluster) => {
    const { step, check } = stage;

    const { operator, nodes } = cluster;
    const kubectl = await kubectlOutside(stage, operator, cluster.version);
    await kubectl(['create', 'secret', 'generic', 'earlier', '--from-literal=word=kept']);
    const assertSecretUnchanged = async () =>
      assert.equal(await kubectl(['get', 'secret', 'earlier', '-o', 'jsonpath={.data.word}']), btoa('kept'));
    await check('by default, a VRRP advertisement from a worker is ignored', async () =>
      assert.ok(!(await yieldsToWorker(stage, cluster))),
    );
    await check('a master keeps the VIP while all API servers hang', async () =>
      assert.notDeepEqual(await findHoldersWhileAllHang(stage, cluster), []),
    );

    await operator.writeSpec({ ...labSpec(nodes), encryptSecrets: false, vrrpPeersOnly: false });
    await whileWriting(stage, cluster, 'both protections off', () => expectSuccess(operator.run('apply')));
    await check('no Secret is encrypted, and the existing Secret is unchanged', async () => {
      assert.equal((await countSecretsInEtcd(stage, cluster)).encrypted, 0);
      await assertSecretUnchanged();
    });
    await check('a VRRP advertisement from a worker moves the VIP', async () => assert.ok(await yieldsToWorker(stage, cluster)));

    await operator.writeSpec({ ...labSpec(nodes), hardening: 'strict' });
    await step('a privileged pod blocks the apply until its namespace allows it', async () => {
      await kubectl(['-n', 'kube-public', 'run', 'agent', '--image=none', '--image-pull-policy=Never', '--privileged']);
      const ended = await operator.run('apply');
      const problems = ended.problems.map(({ code, params }) => [code, params]);
      assert.deepEqual(problems, [['check.pod-security', { namespaces: ['kube-public'] }]], describeExit(ended));
      await kubectl(['label', 'namespace', 'kube-public', 'pod-security.kubernetes.io/enforce=privileged']);
    });
    await whileWriting(stage, cluster, 'to strict, killed when one master encrypts', async () => {
      const barque = operator.start('apply', {
        onEvent: (event) => {
          if (event.type === 'step-finished' && event.step.startsWith('encryption-switched/')) barque.kill();
        },
      });
      const ended = await barque.ended;
      assert.equal(ended.status, null, describeExit(ended));
      return ended;
    });
    await check('every API server reads what each of them has written', async () => {
      const servers = nodes
        .filter(({ role }) => role === 'master')
        .map(({ addresses }) => `--server=https://${addresses[0] ?? ''}:6443`);
      for (const [n, server] of servers.entries()) await kubectl([server, 'create', 'secret', 'generic', `by-${n}`]);
      assert.equal((await countSecretsInEtcd(stage, cluster)).encrypted, 1);
      for (const server of servers) await kubectl([server, 'get', 'secrets', 'by-0', 'by-1', 'by-2']);
    });
    await whileWriting(stage, cluster, 'resumed', () => expectSuccess(operator.startInWorkspace('resume').ended));
    await verifyStrictHardening(stage, cluster);
    await check('the existing Secret is unchanged', assertSecretUnchanged);
    await checkReapplyIsNoOp(stage, operator);

    await operator.writeSpec({ ...labSpec(nodes), hardening: 'standard' });
    await whileWriting(stage, cluster, 'back to standard', () => expectSuccess(operator.run('apply')));
    await check('every Secret is still encrypted, and the existing Secret is unchanged', async () => {
      const { all, encrypted } = await countSecretsInEtcd(stage, cluster);
      assert.equal(encrypted, all);
      await assertSecretUnchanged();
    });
    await verifyClusterExternally(stage, cluster);
  }),
};
