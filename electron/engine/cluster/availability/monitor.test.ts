import { once } from 'node:events';
import { createSecureServer } from 'node:http2';
import { type AddressInfo, connect, createServer, type Server } from 'node:net';
import { Duplex } from 'node:stream';
import { createSecureContext } from 'node:tls';
import forge from 'node-forge';
import { generateKeyPairSync } from 'node:crypto';
import { afterEach, expect, it, vi } from 'vitest';
import type { Probe } from '../../../../shared/operations/run/availability.ts';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import type { Dial } from '../../ssh/transport.ts';
import { type Monitor, startMonitor } from './monitor.ts';
import { proberOf } from './probes.ts';

const address = '127.0.0.1';
const closing: (() => unknown)[] = [];
afterEach(() => closing.splice(0).forEach((close) => close()));

async function listening(server: Server) {
  await once(server.listen(0, address), 'listening');
  closing.push(() => server.close());
  return { address, port: (server.address() as AddressInfo).port };
}

/** Like an SSH channel, its connections are no sockets. */
const dial: Dial = async ({ port }) => {
  const socket = connect(port, address);
  await once(socket, 'connect');
  closing.push(() => socket.destroy());
  return Duplex.from({ readable: socket, writable: socket }).on('error', () => undefined);
};
const { signal } = new AbortController();

function selfSigned() {
  const key = String(generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ type: 'pkcs1', format: 'pem' }));
  const own = forge.pki.privateKeyFromPem(key);
  const certificate = forge.pki.createCertificate();
  certificate.publicKey = forge.pki.setRsaPublicKey(own.n, own.e);
  certificate.validity.notAfter = new Date(Date.now() + 86_400_000);
  certificate.setSubject([{ name: 'commonName', value: 'api' }]);
  certificate.setIssuer([{ name: 'commonName', value: 'api' }]);
  certificate.setExtensions([{ name: 'subjectAltName', altNames: [{ type: 7, ip: address }] }]);
  certificate.sign(own, forge.md.sha256.create());
  const cert = forge.pki.certificateToPem(certificate);
  return { key, cert, ca: cert };
}

it.each([
  [false, 3],
  [true, 1],
])('an API probe fails with the status of the answer; reusing: %s, connections: %i', async (reusesConnection, connections) => {
  const pki = selfSigned();
  const seen = { connections: 0, bodies: new Set<string>() };
  const server = createSecureServer({ ...pki, requestCert: true, allowHTTP1: true }, (request, answer) => {
    request.on('data', (body: Buffer) => seen.bodies.add(body.toString()));
    request.on('end', () => answer.writeHead(seen.bodies.size === 2 ? 503 : 200).end());
  }).on('connection', () => seen.connections++);
  const probe = { id: 'api', kind: 'api', path: '/x', writes: 'probe', reusesConnection, ...(await listening(server)) } as const;
  const prober = proberOf(probe, dial, createSecureContext(pki)) ?? expect.unreachable();
  closing.push(() => prober.close?.());
  expect([await prober.send(signal), await prober.send(signal), await prober.send(signal)]).toEqual([true, false, true]);
  expect(seen.connections).toBe(connections);
  await expect(proberOf(probe, dial, createSecureContext(selfSigned()))?.send(signal)).rejects.toThrow(/certificate/);
});

/** A load balancer's API servers, by the order of their connections. Those in `silent` answer nothing but where they are. */
async function balanced(silent: Set<number>) {
  const pki = selfSigned();
  const sessions: { destroy: () => void }[] = [];
  const served: number[] = [];
  const server = createSecureServer({ ...pki, requestCert: true }).on('session', (session) => {
    const at = sessions.push(session.on('error', () => undefined));
    session.on('stream', (stream, { ':path': path }) => {
      stream.on('error', () => undefined).resume();
      if (path !== '/api') served.push(at);
      if (path !== '/api' && silent.has(at)) return;
      stream.respond({ ':status': 200 });
      stream.end(JSON.stringify({ serverAddressByClientCIDRs: [{ serverAddress: `10.0.0.${at}:6443` }] }));
    });
  });
  const probe = {
    id: 'api',
    kind: 'api',
    path: '/x',
    reusesConnection: true,
    servedBy: '10.0.0.3',
    ...(await listening(server)),
  } as const;
  const prober = proberOf(probe, dial, createSecureContext(pki)) ?? expect.unreachable();
  closing.push(() => prober.close?.());
  return { prober, sessions, served };
}

it('a reused connection leads to the chosen server, and stays there while that is silent, until the load balancer closes it', async () => {
  const silent = new Set<number>();
  const { prober, sessions, served } = await balanced(silent);
  expect(await prober.send(signal)).toBe(true);
  silent.add(3);
  for (const count of [2, 3]) {
    const timeout = new AbortController();
    const sent = prober.send(timeout.signal);
    await until(() => served.length === count);
    timeout.abort();
    await expect(sent).rejects.toThrow(/aborted/);
  }
  sessions[2]?.destroy();
  await vi.waitUntil(() => prober.send(AbortSignal.timeout(1000)).catch(() => false), { timeout: 30_000 });
  expect(served).toEqual([3, 3, 3, 4]);
});

it.each([
  ['HTTP/1.0 200 -\r\n\r\n', true],
  ['HTTP/1.0 502 -\r\n\r\n', false],
])('an HTTP probe that gets %j', async (answer, isOk) => {
  const server = createServer((socket) => socket.on('error', () => undefined).once('data', () => socket.end(answer)));
  const probe = { id: 'service', kind: 'http', path: '/', ...(await listening(server)) } as const;
  expect(await proberOf(probe, dial, undefined)?.send(signal)).toBe(isOk);
});

it.each([
  ['an address', [0, 40, 0, 1, 0x81, 0x80, 0, 1, 0, 1, 0, 0, 0, 0], true],
  ['NXDOMAIN', [0, 40, 0, 1, 0x81, 0x83, 0, 1, 0, 0, 0, 0, 0, 0], false],
  ['no record', [0, 40, 0, 1, 0x81, 0x80, 0, 1, 0, 0, 0, 0, 0, 0], false],
  ['half a header', [0, 40, 0, 1, 0x81], false],
])('a DNS probe that gets %s', async (_, answer, isOk) => {
  const server = createServer((socket) =>
    socket.on('error', () => undefined).once('data', () => socket.end(Buffer.from(answer))),
  );
  const probe = { id: 'dns', kind: 'dns', name: 'kubernetes.default.svc', ...(await listening(server)) } as const;
  expect(await proberOf(probe, dial, undefined)?.send(signal)).toBe(isOk);
});

function monitoring(probe: Probe, dialOf: (host: string) => Dial): Monitor {
  const plan = { probes: [probe], periodMs: 5, timeoutMs: 30_000, from: ['w1', 'm1'], disturbing: ['reboot'] };
  const monitor = startMonitor(plan, dialOf, undefined);
  closing.push(monitor.stop);
  return monitor;
}
const until = (holds: () => boolean) => vi.waitUntil(holds, { timeout: 30_000, interval: 5 });

it('moves to another node before one is disturbed, and counts a service that refuses connections', async () => {
  const server = createServer((socket) => socket.on('error', () => undefined));
  const senders: string[] = [];
  const monitor = monitoring({ id: 'service', kind: 'tcp', ...(await listening(server)) }, (host) => {
    senders.push(host);
    return dial;
  });
  monitor.stepStarts({ title: 'drain', host: 'w1' });
  monitor.stepStarts({ title: 'reboot', host: 'w1' });
  await until(() => (monitor.results()[0]?.sent ?? 0) > 2);
  expect([senders, monitor.results()[0]?.failed]).toEqual([['w1', 'm1'], 0]);
  server.close();
  await until(() => monitor.results()[0]?.outages.length === 1);
});

it('nodes that forward no connections measure nothing', async () => {
  let tries = 0;
  const refusing: Dial = () => {
    tries++;
    return Promise.reject(new ProblemError(problem('ssh.forwarding-refused', { bastion: 'w1', address, port: 1 })));
  };
  const monitor = monitoring({ id: 'service', kind: 'tcp', address, port: 1 }, () => refusing);
  await until(() => tries > 3);
  expect(monitor.results()).toEqual([{ probe: 'service', sent: 0, failed: 0, outages: [] }]);
});
