import { execFile } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { networkInterfaces, tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { sectionLines, splitSections } from '../../shared/cluster/facts/sections.ts';

// The node helper's query of the nameservers. It is given a resolv.conf with loopback addresses, and the port of the test's server.
const script = join(import.meta.dirname, '../../electron/engine/node/helper/facts.sh');
const hasIpv6 = Object.values(networkInterfaces()).some((all) => all?.some(({ address }) => address === '::1'));

let directory: string;
let close: (() => void) | undefined;
beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'barque-nameservers-'));
});
afterEach(async () => {
  close?.();
  close = undefined;
  await rm(directory, { recursive: true });
});

/** Starts a nameserver that ignores its first `ignored` queries. */
async function listen(ignored: number, address = '127.0.0.1') {
  const socket = createSocket(address.includes(':') ? 'udp6' : 'udp4');
  const queries: string[] = [];
  socket.on('message', (query, from) => {
    if (queries.push(query.toString('hex')) > ignored) socket.send(query, from.port, from.address);
  });
  await once(socket.bind(0, address), 'listening');
  close = () => void socket.close();
  return { port: socket.address().port, queries };
}

async function runWith(resolvConf: string, command: string): Promise<string> {
  const text = `. "$0"; print_resolver() { printf '/etc/resolv.conf\\n%s' "$conf"; }; new_host() { :; }; ${command}`;
  const env = { PATH: `${directory}:/usr/bin:/bin`, state: directory, run: directory, conf: resolvConf };
  return (await promisify(execFile)('/bin/sh', ['-c', text, script], { env })).stdout;
}
const probe = (resolvConf: string, port: number) => runWith(resolvConf, `print_resolver | probe_nameservers ${port}`);

describe.skipIf(process.platform !== 'linux')('querying nameservers', () => {
  test('sends one query for localhost, without recursion, to a server that answers', async () => {
    const { port, queries } = await listen(0);
    expect(await probe('nameserver 127.0.0.1', port)).toBe('127.0.0.1 responds\n');
    expect(queries).toEqual([`62710000000100000000000009${Buffer.from('localhost').toString('hex')}0000010001`]);
  });

  test('allows for one lost packet', async () => {
    const { port } = await listen(1);
    expect(await probe('nameserver\t127.0.0.1 # ours\n', port)).toBe('127.0.0.1 responds\n');
  });

  test('tells a silent server from a closed port, in a file with comments and CRLF', async () => {
    const { port } = await listen(Infinity);
    const output = await probe('#nameserver 127.0.0.3\r\nnameserver 127.0.0.1\r\nnameserver 127.0.0.2\r\n', port);
    expect(output.trim().split('\n').sort()).toEqual(['127.0.0.1 silent', '127.0.0.2 responds']);
  });

  test.skipIf(!hasIpv6)('finds a silent IPv6 server', async () => {
    const { port } = await listen(Infinity, '::1');
    expect(await probe('nameserver ::1\n', port)).toBe('::1 silent\n');
  });

  test.each(['', 'search corp.example\n', 'nameserver\n', 'nameserver 127.1\n'])('queries nothing for %j', async (conf) => {
    const { port, queries } = await listen(0);
    expect([await probe(conf, port), queries]).toEqual(['', []]);
  });

  test('reports nothing without bash', async () => {
    const { port } = await listen(Infinity);
    await writeFile(join(directory, 'bash'), '#!/bin/sh\nexit 127\n', { mode: 0o755 });
    expect(await probe('nameserver 127.0.0.1\n', port)).toBe('');
  });

  test('is part of the facts only on request and on a new host, and leaves no file', async () => {
    const { port, queries } = await listen(0);
    const section = async (args: string) =>
      sectionLines(splitSections(await runWith('nameserver 127.0.0.1\n', `verb_facts MARK ${args}`), 'MARK'), 'nameservers');
    expect(await section(`dns:${port}`)).toEqual(['127.0.0.1 responds']);
    expect(await readdir(directory)).toEqual([]);
    expect(await section('')).toEqual([]);
    await writeFile(join(directory, 'cluster'), 'demo\n');
    expect(await section(`dns:${port}`)).toEqual([]);
    expect(queries).toHaveLength(1);
  });
});
