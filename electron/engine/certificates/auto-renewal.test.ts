import { spawnSync } from 'node:child_process';
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { unsurveyed } from '../../../shared/certificates/unsurveyed.ts';
import { etcdClientPkiOf } from '../../../shared/planner/etcd.ts';
import { specOf } from '../../../test/fixtures/site.ts';
import { autoRenewal, renewalScript } from '../../../shared/templates/auto-renewal.ts';

const usual = specOf();
const spec = { ...usual, certificates: { ...usual.certificates, autoRenew: true } };
const cluster = unsurveyed(spec);
const master = cluster.nodes[0] ?? expect.unreachable();
const text = renewalScript(cluster, master, etcdClientPkiOf(spec));
/** The files of each certificate, without those of its CA. */
const leafFiles = [...text.matchAll(/^ {2}"\$1" \S+ \S+ (.*)$/gm)].flatMap(([, files = '']) => files.split(' '));

let dir: string;
const put = async (path: string, content: string, mode = 0o600) => {
  await mkdir(dirname(join(dir, path)), { recursive: true });
  await writeFile(join(dir, path), content, { mode });
};
const program = (name: string, does: string) => put(`bin/${name}`, `#!/bin/sh\n${does}\n`, 0o755);

/** A master in a directory, with programs that note what they are told in the file `done`. */
beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'barque-renewal-'));
  for (const path of new Set(text.match(/\/etc\/[\w./-]+\.(crt|key|conf|yaml)/g))) await put(path, 'old');
  for (const path of ['var/lib/barque', 'run/barque/keepalived', 'etc/barque/keepalived'])
    await mkdir(join(dir, path), { recursive: true });
  await put(autoRenewal.script, text.replaceAll(/(?<=[ =>'])\/(etc|run|var)\//g, `${dir}/$1/`));
  await put('done', '');
  await put('clock', '0');
  await program(
    'kubeadm',
    `cd "$2/etc/kubernetes"
case $4 in
check-expiration) printf '"name": "%s",\\n"residualTime": %s,\\n},\\n' apiserver "$LEFT" scheduler.conf "$LEFT" ;;
renew) [ "$5" != "\${FAILS-}" ] && for file in pki/apiserver.* scheduler.conf; do [ ! -e "$file" ] || printf new >"$file"; done ;;
esac`,
  );
  await program(
    'etcdctl',
    `case "$*" in
*"member list") for n in 1 2 3; do echo "$n, started, m$n, https://10.0.0.1$n:2380, https://10.0.0.1$n:2379, false"; done ;;
*" lock "*) while [ "$1" != -- ]; do shift; done; shift; exec "$@" ;;
esac`,
  );
  await program(
    'kubectl',
    `case "$*" in *"\${SILENT-none}"*) exit 1 ;; *patch*) for last; do :; done; echo "$last" >${dir}/told ;; esac`,
  );
  await program(
    'ctr',
    `id=c$(wc -l <${dir}/done)
case "$*" in
*kill*) echo "restart $(ls ${dir}/run/barque/keepalived)" >>${dir}/done ;;
*) echo "$id" ;;
esac`,
  );
  // time passes only while the script sleeps
  await program('date', `case $1 in +%s) cat ${dir}/clock ;; *) echo 2026-01-31T09:30:05Z ;; esac`);
  await program('sleep', `now=$(cat ${dir}/clock); echo $((now + 100)) >${dir}/clock`);
  for (const name of ['ip', 'sync']) await program(name, ':');
});
afterEach(() => rm(dir, { recursive: true }));

async function runWith(daysLeft: number, env: Readonly<Record<string, string>> = {}) {
  const { status } = spawnSync('/bin/sh', [join(dir, autoRenewal.script)], {
    env: { PATH: `${dir}/bin:/usr/bin:/bin`, LEFT: String(daysLeft * 86_400), ...env },
  });
  const read = (path: string) => readFile(join(dir, path), 'utf8');
  const all = await readdir(dir, { recursive: true });
  return {
    status,
    contents: [...new Set(await Promise.all(leafFiles.map(read)))],
    restarts: (await read('done')).split('\n').slice(0, -1),
    told: await read('told'),
    leftovers: all.filter((path) => /\.renewed$|aside$|renewal-begun$|^run\/barque\/renewal/.test(path)),
  };
}

const untouched = { contents: ['old'], restarts: [], leftovers: [] };
const renewed = { status: 0, contents: ['new'], restarts: Array(3).fill('restart aside'), leftovers: [] };

describe.skipIf(process.platform !== 'linux')('the renewal on a master', () => {
  test('covers the certificates of etcd, the API server and the kubeconfigs, but not the kubelet’s', () => {
    expect(leafFiles).toEqual(
      expect.arrayContaining(['/etc/etcd/pki/peer.key', '/etc/kubernetes/pki/apiserver.crt', '/etc/kubernetes/admin.conf']),
    );
    expect(leafFiles.filter((path) => path.startsWith('/var/lib/kubelet'))).toEqual([]);
  });

  test('changes nothing while more than a third of the time is left', async () => {
    const ended = await runWith(122);
    expect(ended).toMatchObject({ status: 0, ...untouched });
    expect(ended.told).toContain('"status":"False"');
  });

  test('replaces all files, and restarts the control plane while the master stands aside', async () => {
    expect(await runWith(121)).toMatchObject(renewed);
  });

  test.each([
    ['another master is not well', { SILENT: '10.0.0.13:6443' }],
    ['controller-manager.conf could not be renewed', { FAILS: 'scheduler.conf' }],
  ])('changes nothing, and tells its Node that %s', async (reason, env) => {
    const ended = await runWith(10, env);
    expect(ended).toMatchObject({ status: 1, ...untouched });
    expect(JSON.parse(ended.told)).toMatchObject({
      status: {
        conditions: [{ type: autoRenewal.condition, status: 'True', message: expect.stringContaining(reason) as unknown }],
      },
    });
  });

  test('does not begin while an operator has the master’s lease', async () => {
    await put('run/barque/leases/7', `owner\nrun\nli@laptop\n${process.pid}\n1\n`);
    expect(await runWith(10)).toMatchObject({ status: 1, ...untouched });
    await put('run/barque/leases/7', '');
    expect(await runWith(10)).toMatchObject(renewed);
  });

  test('finishes what a power cut has interrupted, although the new certificates are not due', async () => {
    for (const path of leafFiles) await put(path.endsWith('.key') ? `${path}.renewed` : path, 'new');
    await put(autoRenewal.begun, '');
    expect(await runWith(365)).toMatchObject(renewed);
  });
});
