import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { Access } from '../../../shared/spec/cluster-spec.ts';
import { buildTestSpec } from '../../../test/fixtures/site.ts';
import { createWorkspace } from '../workspace/workspace.ts';
import { describeTerminal, openTerminal } from './terminal.ts';

const headless = { platform: 'linux', environment: {} } as const;
const hop = { address: '192.0.2.1', port: 2222, user: 'lin', auth: { kind: 'agent' } } as const;

async function prepare(access: Partial<Access> = {}) {
  const root = await mkdtemp(join(tmpdir(), 'barque-terminal-'));
  onTestFinished(() => rm(root, { recursive: true, force: true }));
  const spec = buildTestSpec();
  const workspace = await createWorkspace(join(root, 'my cluster'), spec.name, { spec: '' });
  return { root, cluster: { workspace, spec: { ...spec, access: { ...spec.access, user: 'ops', ...access } }, yaml: '' } };
}

test.each([
  [undefined, '-p 22 -l ops -- 10.0.0.11'],
  [{ ...hop, via: { ...hop, address: '192.0.2.9' } }, '-J lin@192.0.2.9:2222,lin@192.0.2.1:2222 -p 22 -l ops -- 10.0.0.11'],
  [{ ...hop, login: '{bastion}@{user}@{host}' }, '-p 2222 -l lin@ops@10.0.0.11 -- 192.0.2.1'],
  [{ ...hop, user: '$(id)' }, '-J 192.0.2.1:2222 -p 22 -l ops -- 10.0.0.11'],
])('the ssh command has the node’s login and the workspace’s host keys (%#)', async (bastion, ending) => {
  const { cluster } = await prepare(bastion && { bastion });
  expect(await describeTerminal(cluster, 'm1', headless)).toEqual({
    command: `ssh -o "GlobalKnownHostsFile='${cluster.workspace.knownHosts}'" ${ending}`,
    canOpen: false,
  });
});

test('there is a kubectl command only with a kubeconfig', async () => {
  const { cluster } = await prepare();
  expect(await describeTerminal(cluster, undefined, headless)).toEqual({ canOpen: false });
  const path = join(cluster.workspace.exports, 'admin.conf');
  await mkdir(cluster.workspace.exports, { recursive: true });
  await writeFile(path, '');
  expect(await describeTerminal(cluster, undefined, { platform: 'win32', environment: {} })).toEqual({
    command: `kubectl --kubeconfig "${path}" get nodes`,
    canOpen: true,
  });
});

test('a terminal is started in the workspace, and only on a desktop', async () => {
  const { root, cluster } = await prepare();
  const started = join(root, 'started');
  await writeFile(join(root, 'xterm'), `#!/bin/sh\nprintf '%s|' "$PWD" "$@" >'${started}'\n`, { mode: 0o700 });
  expect(await openTerminal(cluster, 'm1', { platform: 'linux', environment: { PATH: root } })).toBe(false);
  expect(await openTerminal(cluster, 'm1', { platform: 'linux', environment: { PATH: root, DISPLAY: ':99' } })).toBe(true);
  await expect
    .poll(() => readFile(started, 'utf8'), { timeout: 30_000 })
    .toContain(`${cluster.workspace.dir}|-e|sh|-c|ssh -o GlobalKnownHostsFile=known_hosts -p 22 -l ops -- 10.0.0.11;`);
});
