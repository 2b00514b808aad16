import { once } from 'node:events';
import { createServer as createHttpsServer } from 'node:https';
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
  const server = createHttpsServer({ ...pki, requestCert: true }, (request, answer) => {
    request.on('data', (body: Buffer) => seen.bodies.add(body.toString()));
    request.on('end', () => answer.writeHead(seen.bodies.size === 2 ? 503 : 200).end());
  }).on('connection', () => seen.connections++);
  const probe = { id: 'api', kind: 'api', path: '/x', applies: {}, reusesConnection, ...(await listening(server)) } as const;
  const prober = proberOf(probe, dial, createSecureContext(pki)) ?? expect.unreachable();
  closing.push(() => prober.close?.());
  expect([await prober.send(signal), await prober.send(signal), await prober.send(signal)]).toEqual([true, false, true]);
  expect(seen.connections).toBe(connections);
  await expect(proberOf(probe, dial, createSecureContext(selfSigned()))?.send(signal)).rejects.toThrow(/certificate/);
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
