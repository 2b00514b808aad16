import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { TLSSocket } from 'node:tls';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { z } from 'zod';
import { MemoryNode } from '../resources/memory-node.fixture.ts';
import { type Authority, createAuthority } from '../secrets/pki/authority.ts';
import { DAY, validFor } from '../secrets/pki/certificate.ts';
import { issue } from '../secrets/pki/leaf.ts';
import { connectTcp } from '../ssh/tcp.ts';
import type { Dial } from '../ssh/transport.ts';
import type { Diagnostics } from './diagnosed-hosts.ts';
import { runClient } from './kubectl.ts';

const { signal } = new AbortController();
const newAuthority = () =>
  createAuthority({ commonName: 'kubernetes', validity: validFor(DAY, new Date()), algorithm: 'ecdsa-p256' });
const certify = (ca: Authority, commonName: string, purpose: 'server' | 'client') =>
  issue(
    ca,
    { commonName, sans: { dns: [], ip: ['127.0.0.1'] }, purposes: [purpose], lifetime: DAY, margin: 0 },
    new Date(),
    'ecdsa-p256',
  );
const ca = await newAuthority();
const admin = await certify(ca, 'kubernetes-admin', 'client');

/** An API server that tells a client who it is. */
async function startApi(issuer = ca): Promise<string> {
  const { certificate: cert, key } = await certify(issuer, 'kube-apiserver', 'server');
  const server = createServer({ ca: ca.certificate, cert, key, requestCert: true }, ({ socket }, response) =>
    response.end(socket instanceof TLSSocket ? socket.getPeerCertificate().subject.CN : ''),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

function clusterWith(...servers: readonly string[]): Diagnostics {
  const base64 = (text: string) => Buffer.from(text).toString('base64');
  const node = new MemoryNode();
  const config = {
    clusters: [{ cluster: { 'certificate-authority-data': base64(ca.certificate) } }],
    users: [{ user: { 'client-certificate-data': base64(admin.certificate), 'client-key-data': base64(admin.key) } }],
  };
  node.run = () => ({ status: 0, output: JSON.stringify(config) });
  const dial: Dial = (to, abort) => connectTcp({ name: 'm1', ...to }, 30_000, abort);
  Object.assign(node, { openDial: () => Promise.resolve(dial) });
  const logs = { layout: node.layout, directory: '', isStacked: true };
  return {
    hosts: servers.map((name) => ({ name, hostname: name, isMaster: true, hasMember: true })),
    systemNamespaces: [],
    withHost: (server, _, work) => work({ node, server, logs }),
    maskSecrets: (text) => text,
    sanitize: (text) => text,
  };
}

/** Stands in for Helm: asks the API with the kubeconfig's key and without it, and reports what it saw. */
const client = `#!${process.execPath}
const { readFileSync, writeFileSync } = require('node:fs');
const path = process.env.KUBECONFIG, text = readFileSync(path, 'utf8');
const field = (name) => text.match(new RegExp(name + ': (.*)'))[1];
const [ca, cert, key] = ['authority-data', 'certificate-data', 'key-data'].map((name) => Buffer.from(field(name), 'base64'));
const ask = (options) => new Promise((resolve) => require('node:https')
  .get(field('server'), { ca, agent: false, ...options }, (response) => response.on('data', (data) => resolve(String(data))))
  .on('error', () => resolve('refused')));
Promise.all([ask({ cert, key }), ask({})]).then((answers) => {
  writeFileSync(process.argv[2], JSON.stringify({ answers, path, key: String(key), other: process.env.HELM_KUBEAPISERVER }));
  process.exit(7);
});`;

describe.skipIf(process.platform === 'win32')('a program that is run against a cluster', () => {
  async function run(access: Diagnostics, isInstalled = true) {
    const dir = await mkdtemp(join(tmpdir(), 'barque-client-'));
    onTestFinished(async () => {
      vi.unstubAllEnvs();
      await rm(dir, { recursive: true });
    });
    vi.stubEnv('PATH', dir).stubEnv('HELM_KUBEAPISERVER', 'https://another.invalid');
    if (isInstalled) await writeFile(join(dir, 'helm'), client, { mode: 0o755 });
    const status = await runClient(
      access,
      { program: 'helm', args: [join(dir, 'seen')], cluster: 'prod', onLost: vi.fn() },
      signal,
    );
    const seen = z
      .looseObject({ path: z.string(), key: z.string() })
      .parse(JSON.parse(await readFile(join(dir, 'seen'), 'utf8')));
    return { status, ...seen };
  }

  it('is the administrator without having that key, and nobody else on this machine gets through', async () => {
    const { path, key, ...seen } = await run(clusterWith(await startApi()));
    expect(seen).toEqual({ status: 7, answers: ['kubernetes-admin', 'refused'] });
    expect([key === admin.key, existsSync(path)]).toEqual([false, false]);
  });

  it('goes through the next master if one has no API server of this cluster', async () => {
    const foreign = await startApi(await newAuthority());
    expect(await run(clusterWith(foreign, await startApi()))).toMatchObject({ answers: ['kubernetes-admin', 'refused'] });
    await expect(run(clusterWith(foreign))).rejects.toThrow('tunnel.api-unreachable');
  });

  it('is named if this machine lacks it', async () => {
    await expect(run(clusterWith(await startApi()), false)).rejects.toMatchObject({
      problems: [{ code: 'tunnel.program-missing', params: { program: 'helm', reason: 'ENOENT' } }],
    });
  });
});
