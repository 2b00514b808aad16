import assert from 'node:assert/strict';
import { inLab, labSpec, onNode, secretsFile, password } from '../lab.ts';
import { describeExit } from './barque.ts';
import { prepareLab } from './deploy.ts';
import { runOnNode } from './local-run.ts';
import type { Spec } from './operator.ts';
import type { Cluster } from './verify-cluster.ts';
import type { Scenario, Stage } from './stage.ts';
import { join } from 'node:path';
import { writeFile } from 'node:fs/promises';

/** Tests common SSH and privilege escalation setups. Each runs `barque plan`, which needs root on every node. */
export const access: Scenario = {
  name: 'access',
  shows: "su with root's password, requiretty, hardened hosts, an expired password, a bastion, and the first master itself",
  minutes: 10,
  run: async (stage) => {
    const { lab, check } = stage;
    const cluster = await prepareLab(stage, { bare: true, workers: 0, without: ['no-forwarding'] });
    const onAll = async (command: string) => {
      await Promise.all(cluster.nodes.map((node) => onNode(lab, node.name, command)));
    };
    await check("plan works with su and root's password, without sudo", async () => {
      await onAll('deluser -q ops sudo 2>/dev/null || gpasswd -d ops sudo >/dev/null');
      await assertPlanSucceeds(stage, cluster, { become: { kind: 'su', secret: 'root' } });
    });
    await check('a wrong su password is refused, and the problem names su', async () => {
      const ended = await runPlan(stage, cluster, { become: { kind: 'su', secret: 'ssh-wrong' } });
      assert.equal(ended.status, 2, describeExit(ended));
      assert.ok(
        ended.problems.some((p) => p.code === 'root.refused' && p.params['how'] === 'su'),
        describeExit(ended),
      );
    });
    await onAll('usermod -aG sudo ops');
    await check('plan works with sudo and requiretty', async () => {
      await onAll("echo 'Defaults requiretty' >/etc/sudoers.d/tty && chmod 0440 /etc/sudoers.d/tty");
      await assertPlanSucceeds(stage, cluster, {});
    });
    await check('plan works on hardened hosts: banners, TMOUT, umask 077, noexec /tmp, MaxSessions 1', async () => {
      await onAll(harden);
      await assertPlanSucceeds(stage, cluster, {});
      await assertPlanSucceeds(stage, cluster, { become: { kind: 'su', secret: 'root' } });
    });
    await check('an expired password is reported as such', async () => {
      await onNode(lab, 'm2', 'chage -d 0 ops');
      const ended = await runPlan(stage, cluster, {});
      await onNode(lab, 'm2', 'chage -d -1 ops');
      assert.equal(ended.status, 2, describeExit(ended));
      assert.ok(
        ended.problems.some((p) => p.code === 'ssh.password-expired' && p.host === 'm2'),
        describeExit(ended),
      );
    });
    const [first, ...others] = cluster.nodes.map((node) => node.addresses[0] ?? '');
    const bastion = { address: first ?? '', user: 'ops', auth: { kind: 'password', secret: 'ssh' } } as const;
    const prohibitDirectRoutes = async (verb: 'add' | 'delete') => {
      for (const address of others) await inLab(lab, ['ip', 'route', verb, 'prohibit', `${address}/32`]);
    };
    await check('plan works through a bastion when the nodes have no direct route', async () => {
      await prohibitDirectRoutes('add');
      try {
        const withoutBastion = await runPlan(stage, cluster, {});
        assert.equal(withoutBastion.status, 2, 'the nodes can be reached without the bastion');
        await assertPlanSucceeds(stage, cluster, { bastion });
      } finally {
        await prohibitDirectRoutes('delete');
      }
    });
    await check('a bastion that forbids TCP forwarding is reported as such', async () => {
      await onNode(lab, 'm1', "echo 'AllowTcpForwarding no' >/etc/ssh/sshd_config.d/0bar.conf && systemctl restart ssh");
      const ended = await runPlan(stage, cluster, { bastion });
      assert.ok(
        ended.problems.some((p) => p.code === 'ssh.forwarding-refused'),
        describeExit(ended),
      );
    });
    await check('plan works on the first master itself, without SSH to it', () => runOnNode(stage, cluster, 'm1'));
  },
};

/** Typical hardening of hosts. */
const harden = [
  "printf 'Authorized use only.\\n%s\\n' '[barque wants the password] ready' >/etc/issue.net",
  "printf 'Banner /etc/issue.net\\nMaxSessions 1\\nPermitTTY yes\\n' >/etc/ssh/sshd_config.d/0hard.conf",
  "printf 'TMOUT=5\\nreadonly TMOUT\\nexport TMOUT\\numask 077\\necho Welcome.\\n' >/etc/profile.d/hard.sh",
  "sed -i '1i . /etc/profile.d/hard.sh' /etc/bash.bashrc",
  'mount -t tmpfs -o noexec,nosuid tmpfs /tmp',
  'systemctl restart ssh',
].join(' && ');

type Access = Partial<Spec['access']>;

/** Plans as ops with a password and sudo, with a modified spec and a new workspace without known host keys. */
async function runPlan(stage: Stage, { nodes, operator }: Cluster, change: Access) {
  const spec = labSpec(nodes);
  await operator.writeSpec({ ...spec, access: { ...spec.access, ...change } });
  await secretsFile(stage.lab);
  const directory = await stage.directory();
  const secrets = join(directory, 'secrets.json');
  await writeFile(secrets, JSON.stringify({ ssh: password, sudo: password, root: password, 'ssh-wrong': 'wrong' }), {
    mode: 0o600,
  });
  return await operator.with({ workspace: join(directory, 'lab.barque'), secrets }).run('plan');
}

async function assertPlanSucceeds(stage: Stage, cluster: Cluster, change: Access): Promise<void> {
  const ended = await runPlan(stage, cluster, change);
  assert.equal(ended.status, 0, describeExit(ended));
  assert.ok(ended.plan.length > 0, 'no plan was printed');
}
