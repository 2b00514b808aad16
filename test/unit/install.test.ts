import { spawnSync } from 'node:child_process';
import { cp, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';

it.skipIf(process.platform === 'win32')(
  'build/install.mjs installs the dependencies once, and prints nothing to stdout',
  async () => {
    const clone = await mkdtemp(join(tmpdir(), 'barque-install-'));
    onTestFinished(() => rm(clone, { recursive: true }));
    const script = join(clone, 'build/install.mjs');
    await cp(new URL('../../build/install.mjs', import.meta.url), script);
    await writeFile(join(clone, 'package-lock.json'), '{}');
    await writeFile(join(clone, 'npm'), '#!/bin/sh\nmkdir node_modules && echo added 1 package\n', { mode: 0o755 });
    const env = { ...process.env, PATH: `${clone}${delimiter}${process.env['PATH'] ?? ''}` };
    const install = () => spawnSync(process.execPath, [script], { env, encoding: 'utf8' });

    const first = install();
    expect(first).toMatchObject({ status: 0, stdout: '' });
    expect(first.stderr).toContain('added 1 package');
    expect(install()).toMatchObject({ status: 0, stdout: '', stderr: '' });
  },
);
