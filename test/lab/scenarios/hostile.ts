import assert from 'node:assert/strict';
import { readdir, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { labSpec, list, onNode } from '../lab.ts';
import { lastWords } from './barque.ts';
import { prepare, succeeded } from './deploy.ts';
import { proveStrict } from './hardening/proofs.ts';
import { type Cluster, proveFromOutside } from './proofs.ts';
import type { Scenario, Stage } from './stage.ts';
import { until } from './until.ts';
import { whileWriting } from './while-writing.ts';

/** The worker that somebody else is root on. w2 comes after it in a chain, and w3 joins later. */
const taken = 'w1';
/** What root on another node has, and its user must not get. */
const secret = '/root/for-root-only';
/** In bytes: what all runs may leave in the workspace, whatever a host prints. */
const mostWritten = 64 * 1024 * 1024;
const kubeletPki = '/var/lib/kubelet/pki';

/** A shell command that puts a script before the system's program of that name. */
const replace = (name: string, script: string) =>
  `printf '%s\\n' '#!/bin/sh' '${script}' >/usr/local/sbin/${name} && chmod 755 /usr/local/sbin/${name}`;

/** A worker that was taken over, while a cluster is deployed, grown and renewed. */
export const hostile: Scenario = {
  name: 'hostile',
  shows:
    'a compromised worker changes its host name, plants symlinks, floods its output and imitates the API server: it gets no secret, and is reported',
  minutes: 30,
  run: async (stage) => {
    const { step, check, lab, signal } = stage;
    const cluster = await prepare(stage, { workers: 3, choose: (all) => all.filter(({ name }) => name !== 'w3') });
    const { operator, nodes } = cluster;
    const settings = { distribution: 'chain', hardening: 'strict' } as const;
    const asRoot = (command: string) => onNode(lab, taken, command);
    await operator.writeSpec({ ...labSpec(nodes), ...settings });

    await check('a worker that calls itself like something else is refused', async () => {
      for (const name of ['m1', 'kubernetes.default', 'registry.k8s.io']) {
        await asRoot(`hostname ${name}`);
        const ended = await operator.run('apply');
        assert.equal(ended.status, 2, lastWords(ended));
        assert.ok(
          ended.problems.some(({ code }) => code.startsWith('check.hostname-')),
          lastWords(ended),
        );
      }
    });
    await step('it plants links, starts an API server with a certificate of its own, and alters what it hands on', async () => {
      await asRoot(`hostname ${taken}`);
      await plantLinks(stage, cluster);
      const names = `subjectAltName=DNS:${taken},DNS:kubernetes,IP:10.77.0.21,IP:10.77.0.5`;
      await asRoot(
        `openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=kubernetes -addext ${names} -keyout own.key -out own.crt`,
      );
      const listens = 'OPENSSL-LISTEN:6443,fork,reuseaddr,verify=0,cert=/root/own.crt,key=/root/own.key';
      await asRoot(`systemd-run --quiet --unit=fake socat -d -d ${listens} PIPE`);
      await asRoot(replace('ssh', '[ "$1" = -F ] || exec /usr/bin/ssh "$@"; touch /root/altered; tr a b | /usr/bin/ssh "$@"'));
    });
    await step('apply: strict, with blobs from node to node', () => succeeded(operator.run('apply')));
    await check('the next in the chain has the programs of the bundle', async () => {
      await asRoot('test -e /root/altered');
      const sums = (name: string) => onNode(lab, name, 'cd /opt/barque/bin && sha256sum kubelet containerd runc');
      assert.equal(await sums('w2'), await sums('m1'));
    });
    await check('no link gave the login user anything', async () => {
      for (const { name } of nodes) {
        assert.equal((await onNode(lab, name, `stat -c '%U %a' ${secret}; cat ${secret}`)).trim(), 'root 600\nfor root');
        assert.doesNotMatch(await onNode(lab, name, 'cat ~ops/.ssh/authorized_keys 2>/dev/null || :'), /barque-relay/);
      }
    });
    const kubectl = await proveFromOutside(stage, cluster);
    await proveStrict(stage, cluster);

    await check('no API server talks to its kubelet once that has a foreign certificate', async () => {
      const ask = () => kubectl(['get', '--raw', `/api/v1/nodes/${taken}/proxy/healthz`]);
      assert.equal(await ask(), 'ok');
      await asRoot(`cp own.crt ${kubeletPki}/kubelet.crt && cp own.key ${kubeletPki}/kubelet.key && systemctl restart kubelet`);
      await until('it is refused', 60, () => assert.rejects(ask(), /unknown authority/).then(() => true), signal);
    });

    const certificates = () =>
      Promise.all(
        nodes.map(({ name }) => onNode(lab, name, `cat ${kubeletPki}/kubelet.crt ${kubeletPki}/*-current.pem | sha256sum`)),
      );
    const renewsTheOthers = async (...only: readonly string[]) => {
      const before = await certificates();
      const ended = await succeeded(operator.operate(['certs', 'renew', ...only]).ended);
      const after = await certificates();
      assert.deepEqual(
        nodes.filter((_, i) => before[i] === after[i]).map(({ name }) => name),
        [taken],
      );
      return ended;
    };
    await asRoot('hostname m1');
    await whileWriting(stage, cluster, 'all others are renewed while it calls itself m1', renewsTheOthers);
    await asRoot(`hostname ${taken} && ${replace('ip', 'exec yes barque')}`);
    await step('all other kubelets are renewed while it answers without end', () => renewsTheOthers('--only', 'kubelet'));
    await step('a worker joins meanwhile', async () => {
      await operator.writeSpec({ ...labSpec(await list(lab)), ...settings });
      await succeeded(operator.run('apply'));
      await kubectl(['wait', 'node/w3', '--for=condition=Ready']);
    });
    await asRoot('rm /usr/local/sbin/ip');

    await check('the report names it for each of these runs, and the workspace stays small', async () => {
      const report = await readFile(join(operator.workspace, 'exports', 'report.en.md'), 'utf8');
      assert.deepEqual(
        [...report.matchAll(/^Left out: (\w+)/gm)].map(([, host]) => host),
        [taken, taken, taken],
      );
      assert.ok((await bytesBelow(operator.workspace)) < mostWritten);
    });
    await check('it has no private key of another node, and nobody has asked its API server', async () => {
      const own = await keysOn(stage, taken);
      for (const { name } of nodes.filter((node) => node.name !== taken))
        assert.ok(!(await keysOn(stage, name)).some((key) => own.includes(key)), name);
      assert.doesNotMatch(await asRoot('systemctl is-active fake && journalctl -q -o cat -u fake'), /accepting connection/);
    });
    await check('another host key is refused before anything is sent', async () => {
      const key = '/etc/ssh/ssh_host_ed25519_key';
      await asRoot(`rm ${key} && ssh-keygen -q -t ed25519 -N '' -f ${key} && systemctl restart ssh`);
      const { problems } = await operator.operate(['verify']).ended;
      assert.deepEqual(
        problems.map(({ code, host }) => [code, host]),
        [['ssh.host-key-changed', taken]],
      );
    });
  },
};

/** For every process that the helper may be: a link from the name of its draft to a file of root's. */
async function plantLinks({ lab }: Stage, { nodes }: Cluster): Promise<void> {
  const links = `chdir "/home/ops"; mkdir ".ssh", 0700; symlink "${secret}", ".ssh/authorized_keys.barque.$_" or die $! for 1 .. 33000`;
  for (const { name } of nodes)
    await onNode(lab, name, `umask 077; printf 'for root' >${secret}; runuser -u ops -- perl -e '${links}'`);
}

/** The first line of each private key where Barque and Kubernetes keep files. */
async function keysOn({ lab }: Stage, node: string): Promise<string[]> {
  const places = `/etc/kubernetes /etc/barque /etc/etcd /var/lib/barque /run/barque ${kubeletPki}`;
  const found = await onNode(lab, node, `grep -rhsI --exclude-dir=containerd -A1 'BEGIN.*PRIVATE KEY' ${places} | grep -v '^--'`);
  return found.trim().split('\n');
}

async function bytesBelow(workspace: string): Promise<number> {
  const entries = await readdir(workspace, { recursive: true, withFileTypes: true });
  const sizes = entries
    .filter((entry) => entry.isFile())
    .map(async ({ parentPath, name }) => (await stat(join(parentPath, name))).size);
  return (await Promise.all(sizes)).reduce((sum, size) => sum + size, 0);
}
