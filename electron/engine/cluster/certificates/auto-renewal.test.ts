import { spawnSync } from 'node:child_process';
import { readdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { autoRenewal } from '../../../../shared/templates/auto-renewal.ts';
import { leafFiles, type RenewingMaster, createRenewingMaster } from '../../../../test/fixtures/renewing-master.ts';

let dir: string;
let put: RenewingMaster['put'];
beforeEach(async () => {
  ({ dir, put } = await createRenewingMaster());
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
    nodePatch: await read('told'),
    leftovers: all.filter((path) => /\.renewed$|aside$|renewal-begun$|^run\/barque\/renewing/.test(path)),
  };
}

const untouched = { contents: ['old'], restarts: [], leftovers: [] };
const renewed = { status: 0, contents: ['new'], restarts: Array(3).fill('restart aside'), leftovers: [] };

describe.skipIf(process.platform !== 'linux')('the certificate auto-renewal script on a master', () => {
  test('covers the certificates of etcd, the API server and the kubeconfigs, but not the kubelet’s', () => {
    expect(leafFiles).toEqual(
      expect.arrayContaining(['/etc/etcd/pki/peer.key', '/etc/kubernetes/pki/apiserver.crt', '/etc/kubernetes/admin.conf']),
    );
    expect(leafFiles.filter((path) => path.startsWith('/var/lib/kubelet'))).toEqual([]);
  });

  test('changes nothing while more than a third of the validity period is left', async () => {
    const result = await runWith(122);
    expect(result).toMatchObject({ status: 0, ...untouched });
    expect(result.nodePatch).toContain('"status":"False"');
  });

  test('replaces all files, and restarts the control plane while the master releases the VIP', async () => {
    expect(await runWith(121)).toMatchObject(renewed);
  });

  test.each([
    ['another master is not well', { SILENT: '10.0.0.13:6443' }],
    ['another master is not well', { SILENT_LATER: '10.0.0.13:6443' }],
    ['controller-manager.conf could not be renewed', { FAILS: 'scheduler.conf' }],
    ['registry.k8s.io/kube-apiserver:v1.37.3 is missing', { DELETED: 'apiserver' }],
    ['registry.k8s.io/kube-scheduler:v1.37.3 is missing', { DELETED: 'scheduler' }],
  ])('changes nothing, and sets a Node condition saying that %s: %j', async (reason, env) => {
    const result = await runWith(10, env);
    expect(result).toMatchObject({ status: 1, ...untouched });
    expect(JSON.parse(result.nodePatch)).toMatchObject({
      status: {
        conditions: [{ type: autoRenewal.condition, status: 'True', message: expect.stringContaining(reason) as unknown }],
      },
    });
  });

  test.each(['    image: "@"\n', "  - image: '@'\n", '    image: @\r\n', '    image:  @ # pinned\n', 'spec:\r    image: @\r'])(
    'finds the missing image in a manifest that was edited by hand: %j',
    async (text) => {
      await put('/etc/kubernetes/manifests/kube-scheduler.yaml', text.replace('@', 'registry.k8s.io/kube-scheduler:v1.37.3'));
      expect(await runWith(10, { DELETED: 'scheduler' })).toMatchObject({ status: 1, ...untouched });
    },
  );

  test('does not call an image missing that is named by its digest', async () => {
    await put('/etc/kubernetes/manifests/kube-scheduler.yaml', '    image: registry.k8s.io/kube-scheduler:v1.37.3@sha256:0a\n');
    expect(await runWith(10, { DELETED: 'scheduler' })).toMatchObject(renewed);
  });

  test('finishes a renewal that a power failure interrupted, although the new certificates are not due', async () => {
    for (const path of leafFiles) await put(path.endsWith('.key') ? `${path}.renewed` : path, 'new');
    await put(autoRenewal.inProgressMarker, '');
    expect(await runWith(365)).toMatchObject(renewed);
  });
});
