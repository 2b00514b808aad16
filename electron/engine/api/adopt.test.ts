import { createHash } from 'node:crypto';
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { installTimer } from '../../../shared/adopt/steps.ts';
import type { AnyRequest } from '../../../shared/operations/requests.ts';
import { noticeTexts } from '../../../shared/adopt/notices.ts';
import { describeCertificate } from '../secrets/pki/inspect.ts';
import { put, remove, statPaths } from '../node/verbs.ts';
import { clusterInfo, etcdDatabase, pki } from '../simulator/foreign/install.ts';
import { now, startSite } from './adopt.fixture.ts';
import { defaultReconnectPolicy } from '../hosts/reconnect.ts';
import { Deadline } from '../node/deadline.ts';
import { readKeyFiles } from '../adopt/backup-contents.ts';
import { listCertificates } from '../use-cases/certificates.ts';
import { openAnyWorkspace } from '../workspace/workspace.ts';

const { signal } = new AbortController();
const backUp = () => ({ operation: 'back-up', name: now() }) as const;

test('one master leads to all nodes, through it if they are not reachable directly', async () => {
  const site = await startSite(10);
  const { hosts, works, redundancy, codes } = await site.adopt();
  expect(hosts.map(({ name, state }) => `${name} ${state}`)).toEqual(
    ['master-1', 'master-2', 'master-3', 'worker-1'].map((name) => `${name} ready`),
  );
  expect({ works, redundancy }).toEqual({ works: 'yes', redundancy: 'no' });
  expect(codes).toEqual(['endpoint-single', 'no-backup', 'kubernetes-unsupported', 'other']);
  expect(await site.api['clusters.list']({}, signal)).toMatchObject({
    clusters: [{ name: 'shop', health: { verdict: 'at-risk' } }],
  });
  for (const name of (await readdir(site.dir)).filter((one) => one.endsWith('.json') && one !== 'vault.json'))
    expect(await readFile(join(site.dir, name), 'utf8')).not.toMatch(
      new RegExp(`PRIVATE KEY|${site.hosts.credentials.password}`),
    );
});

test('a worker, a host without Kubernetes and a wrong password are refused, and leave no workspace', async () => {
  const [site, empty] = [await startSite(10), await startSite(undefined)];
  await expect(site.adopt('worker-1')).rejects.toMatchObject({
    problems: [{ params: { reason: 'worker', detail: 'https://10.90.0.11:6443' } }],
  });
  await expect(site.adopt('master-1', { login: { kind: 'password', secret: 'wrong' } })).rejects.toThrow(/ssh\./);
  await expect(empty.adopt()).rejects.toMatchObject({ problems: [{ params: { reason: 'nothing' } }] });
  expect([...(await readdir(site.home)), ...(await readdir(empty.home))]).toEqual([]);
});

test('a login that does not work leaves the stored one', async () => {
  const site = await startSite(10);
  await site.adopt();
  await expect(site.adopt('none', { dir: site.dir, login: { kind: 'password', secret: 'wrong' } })).rejects.toThrow(/ssh\./);
  expect((await site.assess()).hosts).toHaveLength(4);
});

test('after expiry all masters are renewed at once with the same names, keys and lifetimes, then the workers', async () => {
  const site = await startSite(367);
  const before = await site.adopt();
  expect(before).toMatchObject({ verdict: 'failing', works: 'no', reboot: 'no' });
  expect(before.hosts.map(({ name }) => name)).toEqual(['master-1', 'master-2', 'master-3']);
  const certificate = async () => {
    const { subject, sans, publicKeyPin, notBefore, notAfter } = describeCertificate(
      (await site.text('master-2', `${pki}/apiserver.crt`)) ?? '',
    );
    return { identity: { subject, sans, publicKeyPin, lifetime: notAfter.getTime() - notBefore.getTime() }, notAfter };
  };
  const old = await certificate();
  await site.plan({ operation: 'renew' });
  expect(await certificate()).toEqual(old);
  const all = 'master-1 master-2 master-3';
  expect(await site.run({ operation: 'renew' })).toEqual([
    'sign master-1',
    `replace-certificates ${all}`,
    `restart ${all}`,
    `await-ready ${all}`,
    'renew-others master-1',
    `await-endpoint ${all}`,
  ]);
  expect((await certificate()).identity).toEqual(old.identity);
  const after = await site.assess();
  expect(after.works).toBe('yes');
  expect(after.hosts).toHaveLength(4);
  expect(after.certificates.filter(({ notAfter }) => notAfter < after.at)).toEqual([]);
  expect(await site.run({ operation: 'renew' })).toEqual([]);
});

test('after expiry a worker that rejects the login is named as left out', async () => {
  const site = await startSite(367);
  await site.adopt();
  site.hosts.injectFault('worker-1', 'wrong-password');
  const { problems } = await site.execute({ operation: 'renew' });
  expect(problems).toContainEqual(expect.objectContaining({ host: 'worker-1', code: 'ssh.login-refused' }));
  expect((await site.assess()).codes).not.toContain('api-down');
});

test('etcd is renewed and backed up whatever its manifest is called; without one, the renewal is incomplete', async () => {
  const site = await startSite(30);
  const manifests = '/etc/kubernetes/manifests';
  const texts = new Map<string, string>();
  for (const host of ['master-1', 'master-2', 'master-3']) {
    texts.set(host, (await site.text(host, `${manifests}/etcd.yaml`)) ?? '');
    site.hosts.onHost(host).removeFile(`${manifests}/etcd.yaml`);
  }
  await site.adopt();
  const before = await site.text('master-2', `${pki}/etcd/peer.crt`);
  expect((await site.execute({ operation: 'renew' })).problems).toMatchObject([{ code: 'adopt.etcd-left-out' }]);

  for (const [host, text] of texts) await site.write(host, `${manifests}/store.yml`, text);
  await site.run({ operation: 'renew' });
  expect(await site.text('master-2', `${pki}/etcd/peer.crt`)).not.toBe(before);
  expect(await site.run(backUp())).toContain('take-snapshot master-1');
});

test('a backup is not taken from a member with other data', async () => {
  const site = await startSite(10);
  await site.adopt();
  await site.write('master-1', etcdDatabase, 'another-uid');
  expect((await site.assess()).findings[0]).toMatchObject({ code: 'data-replaced', hosts: ['master-1'] });
  expect(await site.run(backUp())).toContain('take-snapshot master-2');
  await expect(site.run({ operation: 'defrag', requestedAt: now() })).rejects.toThrow('adopt.etcd-split');
});

test('a restore is refused if an encryption key has another secret than at the backup', async () => {
  const site = await startSite(10);
  const [manifest, config] = ['/etc/kubernetes/manifests/kube-apiserver.yaml', `${pki}/encryption.yaml`];
  const withSecret = (secret: string) => `resources: [{ providers: [{ aescbc: { keys: [{ name: key, secret: ${secret} }] } }] }]`;
  for (const host of ['master-1', 'master-2', 'master-3']) {
    const text = (await site.text(host, manifest)) ?? '';
    await site.write(host, manifest, text.replace(/--authorization-mode=[\w,]+/, `--encryption-provider-config=${config}`));
    await site.write(host, config, withSecret('first'));
    await site.write(host, etcdDatabase, 'k8s:enc:aescbc:v1:key:data');
  }
  await site.adopt();
  await site.run(backUp());
  const [{ name: backup } = { name: '' }] = await site.backups();
  const restore = { operation: 'restore', requestedAt: now(), backup, cluster: 'shop' } as const;
  expect((await site.plan(restore)).impact).toBeDefined();
  await site.write('master-3', config, withSecret('second'));
  await expect(site.run(restore)).rejects.toThrow('master-3 adopt.encryption-key');
});

test('a node that was never reached has the role that the API shows', async () => {
  const site = await startSite(10);
  for (const host of ['master-3', 'worker-1']) site.hosts.injectFault(host, 'wrong-password');
  expect((await site.adopt()).hosts.slice(2).map(({ roles }) => roles)).toEqual([['master'], ['worker']]);
});

test('a working cluster is renewed one master at a time, the leader last, and not if that would cost the quorum', async () => {
  const site = await startSite(320);
  await site.adopt();
  site.hosts.injectFault('master-3', 'wrong-password');
  await expect(site.run({ operation: 'renew' })).rejects.toThrow('adopt.quorum');
  site.hosts.clearFault('master-3', 'wrong-password');
  const restarts = (await site.run({ operation: 'renew' })).filter((step) => step.startsWith('restart '));
  expect(restarts).toEqual(['restart master-2', 'restart master-3', 'restart master-1']);
});

test('a master without the CA’s key is not renewed with the key of another', async () => {
  const site = await startSite(320);
  await site.adopt();
  await site.nodeOf('master-2').request([remove(`${pki}/ca.key`, 'secret')], signal);
  const before = await site.text('master-2', '/etc/kubernetes/admin.conf');
  await site.run({ operation: 'renew' });
  expect(await site.text('master-2', '/etc/kubernetes/admin.conf')).toBe(before);
  await expect(site.run({ operation: 'renew' })).rejects.toThrow('master-2 adopt.no-authority');
});

test('a restore needs the name, every member and room on its disk; a release removes the data that it kept', async () => {
  const site = await startSite(10);
  await site.adopt();
  await site.run(backUp());
  expect((await site.assess()).codes).not.toContain('no-backup');
  const [{ name: backup } = { name: '' }] = await site.backups();
  const restore = { operation: 'restore', requestedAt: now(), backup, cluster: 'shop' } as const;
  await expect(site.run({ ...restore, cluster: 'other' })).rejects.toThrow('restore.not-named');
  await expect(site.run({ ...restore, backup: '20200101-000000' })).rejects.toThrow('restore.unknown-backup');
  for (const [fault, code] of [
    ['wrong-password', /master-3 ssh\./],
    ['disk-full', /master-3 adopt\.no-space/],
  ] as const) {
    site.hosts.injectFault('master-3', fault);
    await expect(site.run(restore)).rejects.toThrow(code);
    site.hosts.clearFault('master-3', fault);
    expect(await site.text('master-1', '/var/lib/etcd/barque-restore/data/member/snap/db')).toBeUndefined();
    expect((await site.assess()).works).toBe('yes');
  }

  const data = await site.text('master-1', etcdDatabase);
  for (const host of ['master-1', 'master-2', 'master-3']) site.hosts.onHost(host).removeFile(etcdDatabase);
  expect((await site.assess()).codes).toContain('etcd-down');
  expect((await site.run(restore)).at(-1)).toBe('restart-kubelet worker-1');
  expect(await site.text('master-3', etcdDatabase)).toBe(data);
  expect((await site.assess()).works).toBe('yes');

  const impact = (await site.plan({ operation: 'release' })).impact;
  expect([impact?.lost?.en, impact?.risk]).toEqual([expect.stringContaining('previous etcd data'), 'data-loss']);
  await site.run({ operation: 'release' });
  const [states] = await site
    .nodeOf('master-1')
    .request([statPaths(['/var/lib/barque-snapshot', '/var/lib/etcd/barque-restore', etcdDatabase])], signal);
  expect(states.map(({ type }) => type)).toEqual(['missing', 'missing', 'file']);
  await expect(site.assess()).rejects.toThrow('adopt.not-adopted');
  expect(await readdir(join(site.dir, 'backups'))).toEqual([backup]);
});

test('a damaged backup is refused and kept, is marked by a verification, and then no longer counts', async () => {
  const site = await startSite(10);
  await site.adopt();
  const restore = await site.backUp();
  const path = join(site.dir, 'backups', restore.backup, 'snapshot.sealed');
  const damaged = (await readFile(path)).map((byte, index) => (index === 40 ? byte ^ 1 : byte));
  await writeFile(path, damaged);
  await expect(site.plan(restore)).rejects.toThrow('backup.corrupt');
  expect(await readFile(path)).toEqual(damaged);
  expect((await site.api['backups.verify']({ dir: site.dir }, signal)).problems).toMatchObject([{ code: 'backup.corrupt' }]);
  expect(await site.backups()).toMatchObject([{ tested: false, damage: { code: 'backup.corrupt' } }]);
  expect((await site.assess()).codes).toContain('no-backup');
  await site.api['backups.delete']({ dir: site.dir, name: restore.backup }, signal);
  expect(await site.backups()).toEqual([]);
});

/** Waits a few seconds for a lost host, and 30 polls for a check. */
function giveUpSooner(): void {
  const polls = new Map<Deadline, number>();
  const spies = [
    vi.spyOn(defaultReconnectPolicy, 'within', 'get').mockReturnValue(2000),
    vi.spyOn(Deadline.prototype, 'passed', 'get').mockImplementation(function (this: Deadline) {
      return (polls.set(this, (polls.get(this) ?? 0) + 1).get(this) ?? 0) > 30;
    }),
  ];
  onTestFinished(() => spies.forEach((spy) => spy.mockRestore()));
}

test.each(['undo-restore', 'restore'] as const)(
  'after a restore has lost a master, the others run again and other changes wait, until %s ends it',
  async (operation) => {
    const site = await startSite(10);
    await site.adopt();
    const restore = await site.backUp();
    giveUpSooner();
    const { cutPower: loseMaster, start: bootMaster } = site.hosts.onHost('master-3');
    await expect(site.runUntil(restore, 'stop-control-plane', loseMaster)).rejects.toThrow('operation.unfinished');
    const { codes } = await site.assess();
    expect([codes.includes('operation-unfinished'), codes.includes('api-down')]).toEqual([true, false]);
    for (const request of [{ operation: 'defrag', requestedAt: now() }, { operation: 'release' }] as const)
      await expect(site.run(request)).rejects.toThrow('operation.unfinished');

    await bootMaster();
    await site.run(operation === 'restore' ? restore : { operation });
    const after = await site.assess();
    expect([after.works, after.codes.includes('operation-unfinished')]).toEqual(['yes', false]);
    await expect(site.run({ operation: 'undo-restore' })).rejects.toThrow('adopt.nothing-to-undo');
  },
);

test.each([
  [{ operation: 'reboot', requestedAt: now(), nodes: [] }, 'reboot worker-1'],
  [{ operation: 'renew' }, 'sign '],
] satisfies [AnyRequest, string][])('%o interrupts no etcd member after another has died', async (request, step) => {
  const site = await startSite(320);
  await site.adopt();
  const loseMember = () => site.hosts.injectFault('master-3', 'power-off');
  const started: string[] = [];
  giveUpSooner();
  await expect(site.runUntil(request, step, loseMember, started)).rejects.toThrow(/proof\.failed|master-3 ssh\./);
  expect(started.filter((one) => /^(reboot|restart) master/.test(one))).toEqual([]);
});

test.each([
  ['before', 3400, ['master-2', 'master-3', 'master-1', 'worker-1']],
  ['after', 3700, ['master-1 master-2 master-3']],
])('%s their expiry, the CAs get ten more years with the same keys, in every copy', async (_, ageDays, restarted) => {
  const site = await startSite(ageDays);
  await site.adopt();
  if (ageDays < 3650) await site.run({ operation: 'renew' });
  else await expect(site.run({ operation: 'renew' })).rejects.toThrow('adopt.no-authority');
  const readCa = async (host: string, path: string) => {
    const text = (await site.text(host, path)) ?? '';
    const embedded = /certificate-authority-data: (\S+)/.exec(text)?.[1];
    return describeCertificate(embedded === undefined ? text : Buffer.from(embedded, 'base64').toString());
  };
  const old = await readCa('master-1', `${pki}/ca.crt`);
  const steps = await site.run({ operation: 'extend-ca', requestedAt: now() });
  expect(steps.filter((step) => step.startsWith('restart '))).toEqual(restarted.map((hosts) => `restart ${hosts}`));
  const extended = await readCa('master-1', `${pki}/ca.crt`);
  expect([extended.publicKeyPin, extended.subject]).toEqual([old.publicKeyPin, old.subject]);
  expect(extended.notAfter.getTime()).toBeGreaterThan(Date.now() + 3640 * 86_400_000);
  for (const [host, path] of [
    ['master-3', '/etc/kubernetes/admin.conf'],
    ['worker-1', `${pki}/ca.crt`],
    ['worker-1', '/etc/kubernetes/kubelet.conf'],
    ['master-1', clusterInfo],
  ] as const)
    expect(await readCa(host, path)).toEqual(extended);
  const after = await site.assess();
  expect([after.works, after.codes.includes('authority-expiring')]).toEqual(['yes', false]);
  expect(await site.run({ operation: 'extend-ca', requestedAt: now() })).toEqual([]);
});

test('a CA whose key is on no host is not extended, and the others are', async () => {
  const site = await startSite(10 + 365 * 2);
  await site.adopt();
  await site.run({ operation: 'renew' });
  for (const host of ['master-1', 'master-2', 'master-3']) site.hosts.onHost(host).removeFile(`${pki}/etcd/ca.key`);
  const [etcdCa, ca] = [await site.text('master-1', `${pki}/etcd/ca.crt`), await site.text('master-1', `${pki}/ca.crt`)];
  await site.run({ operation: 'extend-ca', requestedAt: now() });
  expect(await site.text('master-1', `${pki}/etcd/ca.crt`)).toBe(etcdCa);
  expect(await site.text('master-1', `${pki}/ca.crt`)).not.toBe(ca);
  await expect(site.run({ operation: 'extend-ca', requestedAt: now() })).rejects.toThrow('adopt.cannot-extend');
});

test('a scheduled snapshot is fetched and restored after etcd was lost; a release removes the timer and the snapshots', async () => {
  const site = await startSite(10);
  await site.adopt();
  await expect(site.run({ ...backUp(), fetch: true })).rejects.toThrow('adopt.no-snapshot');
  await site.run({ operation: 'schedule-backup', schedule: { interval: '6h', retention: 3 } });
  expect((await site.assess()).codes.filter((code) => code.includes('backup'))).toEqual([]);
  const again = await site.plan({ operation: 'schedule-backup', schedule: { interval: '6h', retention: 3 } });
  expect(again.changes.filter(({ title }) => title === installTimer.title)).toEqual([]);
  const masters = ['master-1', 'master-2', 'master-3'];
  for (const host of masters) site.hosts.onHost(host).removeFile(etcdDatabase);
  expect((await site.plan({ ...backUp(), fetch: true })).notes).toEqual([noticeTexts['snapshot-version-assumed']]);
  await site.run({ ...backUp(), fetch: true });
  expect(await site.run({ ...backUp(), fetch: true })).toEqual([]);
  const [{ name: backup } = { name: '' }] = await site.backups();
  await site.run({ operation: 'restore', requestedAt: now(), backup, cluster: 'shop' });
  expect((await site.assess()).works).toBe('yes');

  for (const host of masters) site.hosts.onHost(host).emptyDirectory('/var/lib/barque/backups');
  expect((await site.assess()).codes).toContain('backup-overdue');
  await site.run({ operation: 'release' });
  expect(site.hosts.onHost('master-2').listDiskContents().join('\n')).not.toMatch(/barque-backup|backup-etcd|var\/lib\/barque/);
});

test('after the data was replaced, neither it nor its snapshot is saved, and an earlier snapshot is fetched by name, with its own version', async () => {
  const site = await startSite(10);
  await site.adopt();
  const masters = ['master-1', 'master-2', 'master-3'];
  const data = (await site.text('master-1', etcdDatabase)) ?? '';
  const [good, bad] = ['20200101-060000', '20200101-120000'];
  for (const [name, text] of [
    [good, `${data}\nkube-apiserver:v1.21.3`],
    [bad, 'another-uid'],
  ] as const) {
    const snapshot = Buffer.concat([Buffer.from(text), createHash('sha256').update(text).digest()]);
    await site.nodeOf('master-2').request([put(`/var/lib/barque/backups/${name}.db`, 0o600, snapshot, 'secret')], signal);
  }
  for (const host of masters) await site.write(host, etcdDatabase, 'another-uid');
  for (const request of [backUp(), { ...backUp(), fetch: true } as const])
    await expect(site.run(request)).rejects.toThrow('adopt.other-data');
  await expect(site.run({ ...backUp(), fetch: true, snapshot: '20200101-000000' })).rejects.toThrow('backup.no-such-snapshot');
  await site.run({ ...backUp(), fetch: true, snapshot: good });
  expect(await site.backups()).toMatchObject([{ name: good, kubernetes: '1.21.3' }]);
  await expect(site.run({ operation: 'restore', requestedAt: now(), backup: good, cluster: 'shop' })).rejects.toThrow(
    'adopt.cannot-restore',
  );
});

test('a backup holds the CAs and keys, encrypted; one that cannot be restored is kept, and fails', async () => {
  const site = await startSite(10);
  await site.adopt();
  const { backup } = await site.backUp();
  const files = await readKeyFiles(await openAnyWorkspace(site.dir), backup);
  const key = files.find(({ host, path }) => host === 'master-2' && path === `${pki}/ca.key`)?.base64 ?? '';
  expect(Buffer.from(key, 'base64').toString()).toBe(await site.text('master-2', `${pki}/ca.key`));
  expect(Buffer.from(await readFile(join(site.dir, 'backups', backup, 'pki.sealed'), 'utf8'), 'base64').includes(key)).toBe(
    false,
  );

  const manifest = '/etc/kubernetes/manifests/etcd.yaml';
  for (const host of ['master-1', 'master-2', 'master-3'])
    await site.write(host, manifest, (await site.text(host, manifest))?.replace('--peer-client-cert-auth=', '--wal-dir=') ?? '');
  await expect(site.backUp()).rejects.toThrow(/adopt\.cannot-restore.*backup\.untested/s);
  expect(await readdir(join(site.dir, 'backups'))).toHaveLength(2);
  expect((await site.api['runs.list']({ dir: site.dir }, signal)).map(({ outcome }) => outcome)).toEqual(['failed', 'success']);
});

test('etcd is defragmented one member at a time, and not without a member or without disk space', async () => {
  const site = await startSite(10);
  await site.adopt();
  for (const [fault, code] of [
    ['wrong-password', 'master-3 etcd.member-away'],
    ['disk-full', 'master-3 etcd.no-room'],
  ] as const) {
    site.hosts.injectFault('master-3', fault);
    await expect(site.run({ operation: 'defrag', requestedAt: now() })).rejects.toThrow(code);
    site.hosts.clearFault('master-3', fault);
  }
  const stages = await site.run({ operation: 'defrag', requestedAt: now() });
  expect(stages.filter((stage) => /^(defragment|disarm)/.test(stage))).toEqual([
    ...['master-2', 'master-3', 'master-1'].map((host) => `defragment ${host}`),
    'disarm-etcd master-1',
  ]);
});

test('a rolling reboot takes the workers first and etcd’s leader last, and leaves a drained node cordoned', async () => {
  const site = await startSite(10);
  await site.adopt();
  const isCordoned = (host: string) => site.hosts.onHost(host).readFile('/var/lib/kubelet/cordon') !== undefined;
  await expect(site.run({ operation: 'node-maintenance', action: 'drain', nodes: ['worker-9'] })).rejects.toThrow(
    'leave.unknown',
  );
  await site.run({ operation: 'node-maintenance', action: 'drain', nodes: ['worker-1'] });
  const steps = await site.run({ operation: 'reboot', requestedAt: now(), nodes: [] });
  expect(steps.filter((step) => step.startsWith('reboot'))).toEqual(
    ['worker-1', 'master-2', 'master-3', 'master-1'].map((host) => `reboot ${host}`),
  );
  expect(['worker-1', 'master-1'].map(isCordoned)).toEqual([true, false]);
  expect((await site.assess()).findings).toContainEqual(expect.objectContaining({ code: 'nodes-cordoned', hosts: ['worker-1'] }));
  await site.run({ operation: 'node-maintenance', action: 'uncordon', nodes: ['worker-1'] });
  expect(isCordoned('worker-1')).toBe(false);

  site.hosts.injectFault('master-3', 'wrong-password');
  await expect(site.run({ operation: 'reboot', requestedAt: now(), nodes: ['master-2'] })).rejects.toThrow('adopt.quorum');
});

test('behind NAT, a rolling reboot goes on after the master that carries the connections', async () => {
  const site = await startSite(10);
  await site.adopt('master-2');
  const steps = await site.run({ operation: 'reboot', requestedAt: now(), nodes: [] });
  expect(steps.filter((step) => step.startsWith('reboot'))).toEqual(
    ['worker-1', 'master-2', 'master-3', 'master-1'].map((host) => `reboot ${host}`),
  );
});

test('a confirmation says what is lost, and asks for the name only if data or several nodes are at stake', async () => {
  const site = await startSite(10);
  await site.adopt();
  const backup = (await site.plan(backUp())).impact;
  expect([backup?.lost, backup?.risk, backup?.kept.en]).toEqual([
    undefined,
    undefined,
    expect.stringContaining('Kubernetes objects'),
  ]);
  const drain = (await site.plan({ operation: 'node-maintenance', action: 'drain', nodes: ['worker-1'], losePods: true })).impact;
  expect([drain?.lost?.en, drain?.risk]).toEqual([expect.stringContaining('Pods without a controller'), undefined]);
  const reboot = (await site.plan({ operation: 'reboot', requestedAt: now(), nodes: [] })).impact;
  expect(reboot?.risk).toBe('outage');
  expect(reboot?.interrupted?.en).not.toMatch(/not affected|keep running/);
  expect((await site.plan({ operation: 'release' })).impact?.lost).toBeUndefined();
  await site.run({ operation: 'schedule-backup', schedule: { interval: '6h', retention: 3 } });
  expect((await site.plan({ operation: 'release' })).impact?.risk).toBe('data-loss');
  await site.run({ operation: 'schedule-backup' });
  expect(await site.text('master-2', '/etc/systemd/system/barque-backup.timer')).toBeUndefined();
});

test('the certificates in use are listed with their signers, as those of any cluster', async () => {
  const site = await startSite(10);
  await site.adopt();
  const { certificates } = await listCertificates(await site.open(), signal);
  const describe = (name: string) =>
    certificates
      .filter(({ host, path }) => host === 'master-2' && path === `${pki}/${name}`)
      .map(({ group, certificate }) => `${group} ${certificate?.signer}`);
  expect(['ca.crt', 'apiserver.crt', 'etcd/peer.crt'].flatMap(describe)).toEqual([
    'authority itself',
    'apiserver kubernetes',
    'etcd etcd',
  ]);
});

test('a drill is refused if the kubelets depend on one master', async () => {
  const site = await startSite(10);
  await site.adopt();
  await expect(site.run({ operation: 'drill', requestedAt: now() })).rejects.toThrow('worker-1 drill.pinned-client');
});

test('calls for clusters that Barque deploys refuse an adopted one', async () => {
  const { api, dir, adopt } = await startSite(10);
  await adopt();
  for (const name of ['clusters.draft', 'clusters.record', 'clusters.discard'] as const)
    await expect(api[name]({ dir }, signal)).rejects.toThrow('adopt.unsupported');
  const { dir: own } = await api['clusters.create']({ name: 'own' }, signal);
  await expect(api['adopt.assessment']({ dir: own }, signal)).rejects.toThrow('adopt.not-adopted');
});
