import assert from 'node:assert/strict';
import { readdir, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { labSpec, list, onNode } from '../lab.ts';
import { describeExit } from './barque.ts';
import { prepareLab, expectSuccess } from './deploy.ts';
import { verifyStrictHardening } from './hardening/checks.ts';
import { type Cluster, verifyClusterExternally } from './verify-cluster.ts';
import type { Scenario, Stage } from './stage.ts';
import { until } from './until.ts';
import { whileWriting } from './while-writing.ts';

/** The worker on which the simulated attacker is root. w2 follows it in the distribution chain, and w3 joins later. */
const compromised = 'w1';
/** A file of root on every node, which the login user must not get. */
const secret = '/root/for-root-only';
/** The limit for the workspace's size after all runs, whatever a host prints. */
const maxWorkspaceBytes = 64 * 1024 * 1024;
const kubeletPki = '/var/lib/kubelet/pki';

/** A shell command that shadows a system program with a script. */
const shadowProgram = (name: string, script: string) =>
  `printf '%s\\n' '#!/bin/sh' '${script}' >/usr/local/sbin/${name} && chmod 755 /usr/local/sbin/${name}`;

/** Deploys, scales and renews a cluster that has a compromised worker. */
export const hostile: Scenario = {
  name: 'hostile',
  shows:
    'a compromised worker changes its host name, plants symlinks, floods its output and imitates the API server: it gets no secret, and is reported',
  minutes: 30,
  run: async (stage) => {
    const { step, check, lab, signal } = stage;
    const cluster = await prepareLab(stage, { workers: 3, choose: (all) => all.filter(({ name }) => name !== 'w3') });
    const { operator, nodes } = cluster;
    const settings = { distribution: 'chain', hardening: 'strict' } as const;
    const asRoot = (command: string) => onNode(lab, compromised, command);
    await operator.writeSpec({ ...labSpec(nodes), ...settings });

    await check('a worker with a spoofed host name is refused', async () => {
      for (const name of ['m1', 'kubernetes.default', 'registry.k8s.io']) {
        await asRoot(`hostname ${name}`);
        const ended = await operator.run('apply');
        assert.equal(ended.status, 2, describeExit(ended));
        assert.ok(
          ended.problems.some(({ code }) => code.startsWith('check.hostname-')),
          describeExit(ended),
        );
      }
    });
    await step('the worker plants symlinks, starts a fake API server, and tampers with the blobs that it relays', async () => {
      await asRoot(`hostname ${compromised}`);
      await plantSymlinks(stage, cluster);
      const names = `subjectAltName=DNS:${compromised},DNS:kubernetes,IP:10.77.0.21,IP:10.77.0.5`;
      await asRoot(
        `openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=kubernetes -addext ${names} -keyout own.key -out own.crt`,
      );
      const listens = 'OPENSSL-LISTEN:6443,fork,reuseaddr,verify=0,cert=/root/own.crt,key=/root/own.key';
      await asRoot(`systemd-run --quiet --unit=fake socat -d -d ${listens} PIPE`);
      await asRoot(
        shadowProgram('ssh', '[ "$1" = -F ] || exec /usr/bin/ssh "$@"; touch /root/altered; tr a b | /usr/bin/ssh "$@"'),
      );
    });
    await step('apply: strict, with blobs from node to node', () => expectSuccess(operator.run('apply')));
    await check('the next node in the chain has unmodified binaries', async () => {
      await asRoot('test -e /root/altered');
      const readChecksums = (name: string) => onNode(lab, name, 'cd /opt/barque/bin && sha256sum kubelet containerd runc');
      assert.equal(await readChecksums('w2'), await readChecksums('m1'));
    });
    await check("no symlink gave the login user access to root's file", async () => {
      for (const { name } of nodes) {
        assert.equal((await onNode(lab, name, `stat -c '%U %a' ${secret}; cat ${secret}`)).trim(), 'root 600\nfor root');
        assert.doesNotMatch(await onNode(lab, name, 'cat ~ops/.ssh/authorized_keys 2>/dev/null || :'), /barque-relay/);
      }
    });
    const kubectl = await verifyClusterExternally(stage, cluster);
    await verifyStrictHardening(stage, cluster);

    await check("the API server rejects the worker's kubelet once it has a foreign certificate", async () => {
      const probeKubelet = () => kubectl(['get', '--raw', `/api/v1/nodes/${compromised}/proxy/healthz`]);
      assert.equal(await probeKubelet(), 'ok');
      await asRoot(`cp own.crt ${kubeletPki}/kubelet.crt && cp own.key ${kubeletPki}/kubelet.key && systemctl restart kubelet`);
      await until('it is refused', 60, () => assert.rejects(probeKubelet(), /unknown authority/).then(() => true), signal);
    });

    const certificates = () =>
      Promise.all(
        nodes.map(({ name }) => onNode(lab, name, `cat ${kubeletPki}/kubelet.crt ${kubeletPki}/*-current.pem | sha256sum`)),
      );
    const assertOthersRenewed = async (...only: readonly string[]) => {
      const before = await certificates();
      const ended = await expectSuccess(operator.operate(['certs', 'renew', ...only]).ended);
      const after = await certificates();
      assert.deepEqual(
        nodes.filter((_, i) => before[i] === after[i]).map(({ name }) => name),
        [compromised],
      );
      return ended;
    };
    await asRoot('hostname m1');
    await whileWriting(stage, cluster, 'all others are renewed while it calls itself m1', assertOthersRenewed);
    await asRoot(`hostname ${compromised} && ${shadowProgram('ip', 'exec yes barque')}`);
    await step('all other kubelets are renewed while the worker floods its output', () =>
      assertOthersRenewed('--only', 'kubelet'),
    );
    await step('another worker joins during the flood', async () => {
      await operator.writeSpec({ ...labSpec(await list(lab)), ...settings });
      await expectSuccess(operator.run('apply'));
      await kubectl(['wait', 'node/w3', '--for=condition=Ready']);
    });
    await asRoot('rm /usr/local/sbin/ip');

    await check('the report names the worker for each of these runs, and the workspace stays small', async () => {
      const report = await readFile(join(operator.workspace, 'exports', 'report.en.md'), 'utf8');
      assert.deepEqual(
        [...report.matchAll(/^Excluded: (\w+)/gm)].map(([, host]) => host),
        [compromised, compromised, compromised],
      );
      assert.ok((await directorySize(operator.workspace)) < maxWorkspaceBytes);
    });
    await check('the worker has no private key of another node, and nothing has connected to its fake API server', async () => {
      const workerKeys = await readPrivateKeys(stage, compromised);
      for (const { name } of nodes.filter((node) => node.name !== compromised))
        assert.ok(!(await readPrivateKeys(stage, name)).some((key) => workerKeys.includes(key)), name);
      assert.doesNotMatch(await asRoot('systemctl is-active fake && journalctl -q -o cat -u fake'), /accepting connection/);
    });
    await check('a changed host key is refused before anything is sent', async () => {
      const key = '/etc/ssh/ssh_host_ed25519_key';
      await asRoot(`rm ${key} && ssh-keygen -q -t ed25519 -N '' -f ${key} && systemctl restart ssh`);
      const { problems } = await operator.operate(['verify']).ended;
      assert.deepEqual(
        problems.map(({ code, host }) => [code, host]),
        [['ssh.host-key-changed', compromised]],
      );
    });
  },
};

/** Creates a symlink to root's file from the helper's temporary file name, for every possible pid. */
async function plantSymlinks({ lab }: Stage, { nodes }: Cluster): Promise<void> {
  const links = `chdir "/home/ops"; mkdir ".ssh", 0700; symlink "${secret}", ".ssh/authorized_keys.barque.$_" or die $! for 1 .. 33000`;
  for (const { name } of nodes)
    await onNode(lab, name, `umask 077; printf 'for root' >${secret}; runuser -u ops -- perl -e '${links}'`);
}

/** The first line of each private key where Barque and Kubernetes keep files. */
async function readPrivateKeys({ lab }: Stage, node: string): Promise<string[]> {
  const directories = `/etc/kubernetes /etc/barque /etc/etcd /var/lib/barque /run/barque ${kubeletPki}`;
  const found = await onNode(
    lab,
    node,
    `grep -rhsI --exclude-dir=containerd -A1 'BEGIN.*PRIVATE KEY' ${directories} | grep -v '^--'`,
  );
  return found.trim().split('\n');
}

async function directorySize(workspace: string): Promise<number> {
  const entries = await readdir(workspace, { recursive: true, withFileTypes: true });
  const sizes = entries
    .filter((entry) => entry.isFile())
    .map(async ({ parentPath, name }) => (await stat(join(parentPath, name))).size);
  return (await Promise.all(sizes)).reduce((sum, size) => sum + size, 0);
}
