import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { disabledLinePrefix } from '../../../shared/model/layout.ts';
import { disableBootSwap, parseSwapUnits, swapMarkers, swapScript } from '../../../shared/model/swap.ts';

describe.skipIf(process.platform !== 'linux')('the scripts for swap, in a real shell (needs Linux)', () => {
  let root = '';
  const write = (path: string, text: string) => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text, { mode: 0o755 });
  };
  const fakes = 'systemctl() { :; }; swapon() { :; }\n';
  /** Runs a script with fake programs, and with the system's directories below `root`. */
  const run = (script: string, ...args: readonly string[]): string =>
    execFileSync('/bin/sh', ['-c', fakes + script.replace(/(?<=[ ">])\/(run|etc|usr|lib)\b/g, `${root}$&`), 'sh', ...args], {
      env: { PATH: '/usr/bin:/bin', TMPDIR: `${root}/tmp` },
      encoding: 'utf8',
    });
  const mask = (path: string) => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    symlinkSync('/dev/null', join(root, path));
  };
  const generator = 'systemd/system-generators/systemd-gpt-auto-generator';
  const partition = { name: 'dev-disk-by\\x2ddiskseq-1\\x2dpart3.swap', partition: '/dev/disk/by-diskseq/1-part3' };

  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), 'barque-swap-'));
    mkdirSync(join(root, 'tmp'));
    write(`usr/lib/${generator}`, `#!/bin/sh\nprintf '[Swap]\\nWhat=${partition.partition}\\n' >"$3"/'${partition.name}'\n`);
  });
  afterEach(() => rmSync(root, { recursive: true }));

  test('a partition is found before systemd has been reloaded, and nothing is left behind', () => {
    expect(parseSwapUnits(run(swapScript))).toEqual([partition]);
    expect(readdirSync(join(root, 'tmp'))).toEqual([]);
  });

  test.each([`etc/${generator}`, `etc/systemd/system/${partition.name}`])('none is found if %s is masked', (path) => {
    mask(path);
    expect(parseSwapUnits(run(swapScript))).toEqual([]);
  });

  const entry = 'UUID=1\tnone swap sw 0 0\n';
  const foreign = '/dev/a / ext4 defaults 0 1\n# /dev/c none swap sw 0 0\n';
  test.each([
    ['an entry', entry + '/old none swap noauto 0 0\n', entry + '/old none swap noauto 0 0\n'],
    ['a partition without an entry', '', ''],
    ['an entry that an earlier version commented out', disabledLinePrefix + entry, entry],
  ])('a reset restores /etc/fstab with %s', (_, before, after) => {
    write('etc/fstab', disableBootSwap(foreign + before, [partition]).fstab);
    const functions = readFileSync(new URL('../node/helper/clean.sh', import.meta.url), 'utf8');
    const call = (name: string) => run(`${functions}\n${name} "$@"`, disabledLinePrefix, swapMarkers.disabled, swapMarkers.added);
    expect(call('left_swap')).not.toBe('');
    call('clear_swap');
    expect([call('left_swap'), readFileSync(join(root, 'etc/fstab'), 'utf8')]).toEqual(['', foreign + after]);
  });
});
