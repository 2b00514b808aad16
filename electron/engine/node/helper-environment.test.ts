import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { parseFacts } from '../../../shared/cluster/facts/parse.ts';
import { splitSections } from '../../../shared/cluster/facts/sections.ts';
import { helperText } from './helper-text.ts';

describe.skipIf(process.platform !== 'linux')('the helper script on a node', () => {
  const directory = mkdtempSync(join(tmpdir(), 'barque-proxy-'));
  afterAll(() => rmSync(directory, { recursive: true }));
  const helper = join(directory, 'helper');
  const PATH = `${directory}:/usr/bin:/bin`;
  writeFileSync(helper, helperText());
  writeFileSync(join(directory, 'cluster'), 'uid\n');
  writeFileSync(
    join(directory, 'systemctl'),
    `#!/bin/sh\n[ "$1" != show-environment ] || printf '%s\\n' TOKEN=s3cret "HTTP_PROXY=\\$'http://li:s3cret !@127.0.0.1:8080'"\n`,
    { mode: 0o755 },
  );
  const run = (input: string, ...args: string[]) =>
    spawnSync('sh', [helper, ...args], {
      input,
      encoding: 'utf8',
      env: { PATH, https_proxy: 'http://li:s3cret@s3cret@127.0.0.1:3128/', NO_PROXY: 'localhost' },
    }).stdout;
  const answerTo = (request: string) => {
    const [, ...lines] =
      run(`${directory} ${directory} ${PATH}\n1 ${request}\nbye\n`)
        .split(/\n[-.]/)[0]
        ?.split('\n') ?? [];
    return Buffer.from(lines.join(''), 'base64').toString('utf8');
  };

  it('reports a proxy without the credentials', () => {
    const answer = answerTo('facts MARK');
    expect(answer).not.toContain('s3cret');
    const query = { programs: [], paths: [], addresses: [] };
    expect(parseFacts(splitSections(answer, 'MARK'), query, { hostMs: 0, sentMs: 0, receivedMs: 0 }).proxies).toEqual(
      expect.arrayContaining([
        { source: 'systemd', variable: 'HTTP_PROXY', address: '127.0.0.1:8080' },
        { source: 'login', variable: 'https_proxy', address: '127.0.0.1:3128' },
      ]),
    );
  });

  it('removes proxy variables from the environment of all commands', () => {
    writeFileSync(join(directory, 'argv'), 'env\n');
    run('', 'supervise', directory, PATH);
    for (const environment of [answerTo('run 10 env'), answerTo(`read ${directory}/output 65536`)]) {
      expect(environment).toContain('PATH=');
      expect(environment).not.toMatch(/_proxy=/i);
    }
  });

  it("keeps kubectl's cache out of root's home", () => {
    writeFileSync(join(directory, 'argv'), 'printenv KUBECACHEDIR\n');
    run('', 'supervise', directory, PATH);
    expect(answerTo(`read ${directory}/output 65536`)).toBe(`${directory}/cache\n`);
  });
});
