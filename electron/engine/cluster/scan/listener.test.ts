import { connect } from 'node:net';
import { Duplex } from 'node:stream';
import { createServer, type Server, type TlsOptions } from 'node:tls';
import { afterEach, expect, it } from 'vitest';
import { createAuthorities } from '../../secrets/pki/authorities.ts';
import { lasting } from '../../secrets/pki/identities.ts';
import { issue } from '../../secrets/pki/leaf.ts';
import type { Dial } from '../../ssh/transport.ts';
import { scanListener } from './listener.ts';

const { signal } = new AbortController();
const dial: Dial = ({ port }) =>
  new Promise((resolve, reject) => {
    const line = connect(port, '127.0.0.1', () => resolve(line));
    line.once('error', reject);
  });
const servers: Server[] = [];
afterEach(() => servers.splice(0).forEach((server) => server.close()));

async function scanned(options: TlsOptions, by = dial) {
  const clock = new Date();
  const { kubernetes } = await createAuthorities(clock, { algorithm: 'ecdsa-p256', validity: { authorities: 10, leaves: 5 } });
  const identity = {
    commonName: 'kubelet',
    organizations: [],
    sans: { dns: ['m1'], ip: [] },
    purposes: ['server'],
    ...lasting(5),
  } as const;
  const { certificate, key } = await issue(kubernetes, identity, clock, 'rsa-2048');
  const server = createServer({ cert: certificate, key, ...options }, (socket) => socket.on('error', () => undefined)).on(
    'tlsClientError',
    () => undefined,
  );
  servers.push(server);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const at = server.address();
  const port = at !== null && typeof at !== 'string' ? at.port : 0;
  return await scanListener({ host: 'm1', component: 'kubelet', address: '10.0.0.11', port }, by, signal);
}

it('says what a listener agrees to, and what it should not', async () => {
  const modern = await scanned({ minVersion: 'TLSv1.2', ciphers: 'ECDHE+AESGCM' });
  expect(modern).toMatchObject({ protocol: 'TLSv1.3', issuer: 'kubernetes', old: [] });
  const old = await scanned({ minVersion: 'TLSv1', ciphers: 'ALL:@SECLEVEL=0' });
  expect(old.old).toEqual(expect.arrayContaining(['TLS 1.0, 1.1', 'RSA key exchange', 'CBC']));
});

it('says nothing of one that is not there', async () => {
  const found = await scanListener({ host: 'm1', component: 'kubelet', address: '10.0.0.11', port: 1 }, dial, signal);
  expect(found).toEqual({ host: 'm1', component: 'kubelet', port: 1, old: [] });
});

it('offers 3DES, although this OpenSSL has none', async () => {
  const [suite, handshake] = [Buffer.of(0x00, 0x06, 0x00, 0x0a), Buffer.of(22)];
  // stands before a modern listener, and takes the greetings whose three suites begin with 3DES
  const before: Dial = async (to, abort) => {
    const line = await dial(to, abort);
    const front = new Duplex({
      read: () => undefined,
      write: (bytes: Buffer, _, done) => {
        if (bytes.subarray(44, 48).equals(suite)) front.push(handshake);
        else line.write(bytes);
        done();
      },
    });
    line.on('data', (bytes) => front.push(bytes)).on('error', () => front.destroy());
    return front.on('close', () => line.destroy());
  };
  expect((await scanned({ minVersion: 'TLSv1.2', ciphers: 'ECDHE+AESGCM' }, before)).old).toEqual(['3DES']);
});
