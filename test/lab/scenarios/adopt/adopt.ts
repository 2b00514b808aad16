import assert from 'node:assert/strict';
import { X509Certificate } from 'node:crypto';
import { spawnSync } from 'node:child_process';
import { readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { assessment, type Assessment } from '../../../../shared/adopt/assessment.ts';
import { splitPem } from '../../../../electron/engine/secrets/pki/inspect.ts';
import { findMissingConda } from '../../kit/kit.ts';
import { argvInLab, type LabNode, off, on, onNode, password } from '../../lab.ts';
import { program } from '../barque.ts';
import { changesBetween, readFootprints, runtimePaths } from '../footprint.ts';
import { withValidity } from '../in-use/expire.ts';
import type { Scenario, Stage } from '../stage.ts';
import { until } from '../until.ts';
import { awaitReady, buildForeignCluster, type ForeignCluster, kubectl, pkiOf } from './clusters.ts';

const scenario = (cluster: ForeignCluster, shows: string): Scenario => ({
  name: `adopt-${cluster.layout}`,
  shows: `${shows}: adopt, back up, destroy etcd and restore, renew before and after expiry, release`,
  minutes: 30,
  expectedSeconds: 480,
  ...(cluster.layout === 'docker' && { lacks: findMissingConda }),
  run: async (stage) => careFor(stage, cluster, await buildForeignCluster(stage, cluster)),
});

export const adoptScenarios = [
  scenario({ layout: 'packages', masters: 1, workers: 1 }, 'a cluster made by plain kubeadm, with stacked etcd'),
  scenario(
    { layout: 'installer', masters: 1, workers: 1 },
    'a cluster with the paths of KubeKey and Kubespray, and external etcd',
  ),
  scenario({ layout: 'docker', masters: 2, workers: 1 }, 'two masters with Kubernetes 1.23 on Docker, and etcd 3.4'),
];

const day = 86_400_000;
/** What the cluster itself changes all the time. */
const runtimeData = [...runtimePaths, ...['containerd', 'docker', 'dockershim'].map((name) => `/var/lib/${name}`)];

export async function careFor(stage: Stage, cluster: ForeignCluster, nodes: readonly LabNode[]): Promise<void> {
  const { lab, step, check, say, signal } = stage;
  const names = nodes.map(({ name }) => name);
  const masters = names.slice(0, cluster.masters);
  const directory = await stage.directory();
  const secrets = join(directory, 'secrets.json');
  await writeFile(secrets, JSON.stringify({ 'ssh.password': password }), { mode: 0o600 });
  const barque = (args: readonly string[], expected = 0, workspace = 'shop.barque') => {
    const options = ['-w', join(directory, workspace), '--secrets', secrets, '--yes', '--json'];
    const [command, ...argv] = argvInLab(lab, [process.execPath, program, ...args, ...options]);
    const { status, stdout, stderr } = spawnSync(command, argv, { encoding: 'utf8', timeout: 600_000 });
    assert.equal(status, expected, `barque ${args.join(' ')}: exit status ${String(status)}\n${stderr.slice(-4000)}`);
    return stdout;
  };
  const adopt = (workspace?: string): Assessment => {
    const line = barque(['adopt', nodes[0]?.addresses[0] ?? '', '--user', 'ops'], 0, workspace)
      .split('\n')
      .find((one) => one.includes('"type":"assessment"'));
    return assessment.loose().parse(JSON.parse(line ?? ''));
  };
  const onEach = (hosts: readonly string[], script: string) =>
    Promise.all(hosts.map((host) => onNode(lab, host, script, { signal })));
  const onFirst = (script: string) => onNode(lab, 'm1', script, { signal });
  const codesOf = ({ findings }: Assessment) => findings.map(({ code }) => code);

  // sudo writes a marker into the user's home at its first use
  await onEach(names, 'touch /home/ops/.sudo_as_admin_successful');
  const untouched = await readFootprints(stage, names, runtimeData);
  await check('a worker is refused, and leaves no workspace', async () => {
    assert.match(barque(['adopt', nodes.at(-1)?.addresses[0] ?? '', '--user', 'ops'], 2), /"adopt\.not-kubeadm".*"worker"/);
    assert.deepEqual(await readdir(directory), ['secrets.json']);
  });
  await check('adopt: one address finds all nodes, and no file on any host differs', async () => {
    const found = adopt();
    say(
      `        ${found.installer} ${found.kubernetes.join()}, etcd ${found.etcd.versions.join()}: ${codesOf(found).join(', ')}`,
    );
    assert.deepEqual(
      found.hosts.map(({ name, state }) => `${name} ${state}`).sort(),
      names.map((name) => `${name} ready`),
    );
    assert.deepEqual([found.works, found.redundancy, found.reboot], ['yes', 'no', 'yes']);
    assert.deepEqual([found.pki, found.etcd.members], [pkiOf(cluster), cluster.masters]);
    assert.ok(codesOf(found).includes(cluster.masters === 1 ? 'single-master' : 'endpoint-single'));
    assert.equal(found.jobs.length, cluster.layout === 'installer' ? 2 * cluster.masters : 0);
    assert.deepEqual(changesBetween(untouched, await readFootprints(stage, names, runtimeData)), []);
  });
  await check('reset and removal are refused', () => {
    for (const args of [
      ['reset', '--all', '--confirm', 'shop'],
      ['node', 'remove', 'w1'],
    ])
      assert.match(barque(args, 2), /"adopt\.unsupported"/);
    return Promise.resolve();
  });

  await step('back up', async () => {
    await onFirst(`${kubectl} create configmap before`);
    barque(['backup']);
    await onFirst(`${kubectl} create configmap after`);
  });
  await step('destroy etcd on every master, and restore', async () => {
    const stopEtcd =
      cluster.layout === 'installer'
        ? 'systemctl stop etcd'
        : 'systemctl stop kubelet; kill -9 $(grep -lx etcd /proc/[0-9]*/comm | cut -d/ -f3)';
    await onEach(masters, `${stopEtcd}; rm -r /var/lib/etcd/member`);
    const [backup = ''] = await readdir(join(directory, 'shop.barque/backups'));
    barque(['restore', backup, '--confirm', 'shop']);
    assert.deepEqual(
      (await onFirst(`${kubectl} get configmap before after --ignore-not-found -o name`)).trim(),
      'configmap/before',
    );
    await awaitReady(stage, nodes);
  });

  const certificateFiles = `find /etc/kubernetes /etc/ssl/etcd /var/lib/kubelet/pki /root/.kube/config -type f \\( -name '*.crt' -o -name '*.pem' -o -name '*.conf' -o -name config \\) 2>/dev/null | sort`;
  const readFiles = async (host: string) => {
    const output = await onNode(
      lab,
      host,
      `for file in $(${certificateFiles}); do echo "$file $(stat -c %u:%g:%a $file) $(base64 -w0 $file)"; done`,
    );
    return output
      .trim()
      .split('\n')
      .map((line) => {
        const [path = '', owner, data = ''] = line.split(' ');
        return { path, owner, text: Buffer.from(data, 'base64').toString() };
      });
  };
  /** Signs all leaf certificates again, with a lifetime of 400 days that ends at this time. */
  const age = async (notAfter: number) => {
    const pki = pkiOf(cluster);
    const etcd =
      cluster.layout === 'installer'
        ? ['/etc/ssl/etcd/ssl/ca.pem', '/etc/ssl/etcd/ssl/ca-key.pem']
        : [`${pki}/etcd/ca.crt`, `${pki}/etcd/ca.key`];
    const pairs = [etcd, ...['ca', 'front-proxy-ca'].map((name) => [`${pki}/${name}.crt`, `${pki}/${name}.key`])];
    const authorities = await Promise.all(
      pairs.map(async ([certificate, key]) => ({
        certificate: await onFirst(`cat ${certificate ?? ''}`),
        key: await onFirst(`cat ${key ?? ''}`),
      })),
    );
    const validity = { notBefore: new Date(notAfter - 400 * day), notAfter: new Date(notAfter) };
    for (const host of names) {
      const lines = (await readFiles(host)).map(
        ({ path, text }) => `${path} ${Buffer.from(withValidity(text, authorities, validity)).toString('base64')}\n`,
      );
      await onNode(lab, host, 'while read -r file data; do echo "$data" | base64 -d >"$file"; done', { input: lines.join('') });
    }
  };
  /** Each certificate's file, owner, names, key and lifetime, and the days that it has left. */
  const describe = async () =>
    (await Promise.all(names.map(async (host) => (await readFiles(host)).map((file) => ({ host, ...file })))))
      .flat()
      .flatMap(({ host, path, owner, text }) => {
        const embedded = /client-certificate-data: (\S+)/.exec(text)?.[1];
        const pem = splitPem(embedded === undefined ? text : Buffer.from(embedded, 'base64').toString()).find((block) =>
          block.includes('CERTIFICATE'),
        );
        // a kubelet that rotates its own certificate makes a new file
        if (pem === undefined || path.startsWith('/var/lib/kubelet')) return [];
        const { subject, subjectAltName, publicKey, validFrom, validTo } = new X509Certificate(pem);
        const lifetime = Date.parse(validTo) - Date.parse(validFrom);
        const identity = [
          host,
          path,
          owner,
          subject,
          subjectAltName,
          publicKey.export({ type: 'spki', format: 'pem' }),
          lifetime,
        ];
        return [{ path, identity, daysLeft: (Date.parse(validTo) - Date.now()) / day }];
      });
  const renew = async (workspace?: string) => {
    const before = await describe();
    const output = barque(['certs', 'renew'], 0, workspace);
    const after = await describe();
    assert.deepEqual(
      after.map(({ identity }) => identity),
      before.map(({ identity }) => identity),
    );
    assert.deepEqual(
      after.filter(({ daysLeft }) => daysLeft < 399).map(({ path }) => path),
      [],
    );
    await awaitReady(stage, nodes);
    return output.split('\n').filter((line) => line.includes('"type":"care-step"') && line.includes('"await-ready"')).length;
  };
  await check('renew a working cluster, one master at a time; a second renewal has nothing to do', async () => {
    await age(Date.now() + 50 * day);
    assert.equal(await renew(), cluster.masters);
    assert.match(barque(['certs', 'renew']), /"steps":\[\]/);
  });
  await step('all certificates expire, and the hosts lose their power', async () => {
    await age(Date.now() - 3_600_000);
    await onEach(names, 'sync');
    await Promise.all(names.map((name) => off(lab, name)));
    await Promise.all(names.map((name) => on(lab, name, { signal })));
    await assert.rejects(onFirst(`${kubectl} get nodes`));
  });
  await step('a new workspace finds all masters without the API, and renews every node', async () => {
    const found = adopt('sunday.barque');
    assert.deepEqual(found.hosts.map(({ name }) => name).sort(), masters);
    assert.equal(codesOf(found)[0], 'certificates-expired');
    await renew('sunday.barque');
    // a Node stays Ready for a while without its kubelet, but only a working kubelet starts a new pod
    await onFirst(`${kubectl} -n kube-system delete pod -l k8s-app=kube-proxy --timeout 120s`);
    await until(
      'the assessment finds a working cluster',
      180,
      () => Promise.resolve(adopt().works === 'yes' || undefined),
      signal,
      3000,
    );
  });

  await step('release leaves nothing of Barque on any host', async () => {
    barque(['adopt', '--release']);
    const traces = await onEach(
      names,
      "find / /var /run -xdev -iname '*barque*' -not -path '/var/lib/containerd/*' -not -path '/var/lib/docker/*'",
    );
    assert.equal(traces.join(''), '');
    assert.match(barque(['status'], 2), /"adopt\.not-adopted"/);
    await awaitReady(stage, nodes);
  });
}
