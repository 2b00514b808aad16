import { connect } from 'node:net';
import { Duplex } from 'node:stream';
import { createServer, type Server, type TlsOptions } from 'node:tls';
import { afterEach, expect, it } from 'vitest';
import { createAuthorities } from '../../secrets/pki/authorities.ts';
import { lifetimeInDays } from '../../secrets/pki/identities.ts';
import { issue } from '../../secrets/pki/leaf.ts';
import type { Dial } from '../../ssh/transport.ts';
import { scanListener } from './listener.ts';

const { signal } = new AbortController();
const dial: Dial = ({ port }) =>
  new Promise((resolve, reject) => {
    const connection = connect(port, '127.0.0.1', () => resolve(connection));
    connection.once('error', reject);
  });
const servers: Server[] = [];
afterEach(() => servers.splice(0).forEach((server) => server.close()));

async function scanServer(options: TlsOptions, dialWith = dial) {
  const clock = new Date();
  const { kubernetes } = await createAuthorities(clock, { algorithm: 'ecdsa-p256', validity: { authorities: 10, leaves: 5 } });
  const identity = {
    commonName: 'kubelet',
    organizations: [],
    sans: { dns: ['m1'], ip: [] },
    purposes: ['server'],
    ...lifetimeInDays(5),
  } as const;
  const { certificate, key } = await issue(kubernetes, identity, clock, 'rsa-2048');
  const server = createServer({ cert: certificate, key, ...options }, (socket) => socket.on('error', () => undefined)).on(
    'tlsClientError',
    () => undefined,
  );
  servers.push(server);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const bound = server.address();
  const port = bound !== null && typeof bound !== 'string' ? bound.port : 0;
  return await scanListener({ host: 'm1', component: 'kubelet', address: '10.0.0.11', port }, dialWith, signal);
}

it("reports a listener's negotiated protocol and the legacy protocols and ciphers that it accepts", async () => {
  const modern = await scanServer({ minVersion: 'TLSv1.2', ciphers: 'ECDHE+AESGCM' });
  expect(modern).toMatchObject({ protocol: 'TLSv1.3', issuer: 'kubernetes', old: [] });
  const old = await scanServer({ minVersion: 'TLSv1', ciphers: 'ALL:@SECLEVEL=0' });
  expect(old.old).toEqual(expect.arrayContaining(['TLS 1.0, 1.1', 'RSA key exchange', 'CBC']));
});

it('reports no TLS details for a closed port', async () => {
  const found = await scanListener({ host: 'm1', component: 'kubelet', address: '10.0.0.11', port: 1 }, dial, signal);
  expect(found).toEqual({ host: 'm1', component: 'kubelet', port: 1, old: [] });
});

it('detects 3DES although the local OpenSSL does not support it', async () => {
  const [suite, handshake] = [Buffer.of(0x00, 0x06, 0x00, 0x0a), Buffer.of(22)];
  // a proxy in front of a modern listener; it accepts a ClientHello whose three suites start with 3DES
  const proxyDial: Dial = async (to, abort) => {
    const connection = await dial(to, abort);
    const front = new Duplex({
      read: () => undefined,
      write: (bytes: Buffer, _, done) => {
        if (bytes.subarray(44, 48).equals(suite)) front.push(handshake);
        else connection.write(bytes);
        done();
      },
    });
    connection.on('data', (bytes) => front.push(bytes)).on('error', () => front.destroy());
    return front.on('close', () => connection.destroy());
  };
  expect((await scanServer({ minVersion: 'TLSv1.2', ciphers: 'ECDHE+AESGCM' }, proxyDial)).old).toEqual(['3DES']);
});
