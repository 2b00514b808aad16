import { createHash } from 'node:crypto';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import { connect } from 'node:net';
import { afterEach, describe, expect, test } from 'vitest';
import { registry as registrySpec } from '../../../../shared/spec/cluster-spec.ts';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { createAuthorities } from '../../secrets/pki/authorities.ts';
import { lifetimeInDays } from '../../secrets/pki/identities.ts';
import { issue } from '../../secrets/pki/leaf.ts';
import { probeRegistry } from './probe.ts';
import type { ExternalRegistry } from './client.ts';
import type { Dial } from '../../ssh/transport.ts';

const signal = new AbortController().signal;
const servers: Server[] = [];
afterEach(async () => {
  await Promise.all(
    servers.splice(0).map((server) => {
      server.closeAllConnections();
      return new Promise((resolve) => server.close(resolve));
    }),
  );
});

/** Connects to the loopback address, whatever host name is requested. */
const dial: Dial = ({ port }) => Promise.resolve(connect({ host: '127.0.0.1', port }));

interface Behaviour {
  /** Overrides the status of a response. */
  readonly override?: (request: IncomingMessage) => number | undefined;
  /** The accepted login: a password, or a token that was issued for it. */
  readonly login?: 'basic' | 'token';
  /** The address of the token service. */
  readonly realm?: string;
  readonly corrupt?: boolean;
}

/** A small registry with one project, according to the OCI distribution specification. */
function registryHandler(behaviour: Behaviour, content: Map<string, Buffer>) {
  const basic = `Basic ${Buffer.from('robot:secret').toString('base64')}`;
  return (request: IncomingMessage, response: ServerResponse) => {
    const chunks: Buffer[] = [];
    request.on('data', (chunk: Buffer) => chunks.push(chunk));
    request.on('end', () => {
      const body = Buffer.concat(chunks);
      const url = new URL(request.url ?? '/', 'http://registry');
      const { authorization } = request.headers;
      const respond = (status: number, headers: Record<string, string> = {}, text: Buffer | string = '') => {
        response.writeHead(status, headers).end(text);
      };
      if (url.pathname === '/token') {
        respond(authorization === basic && url.searchParams.get('scope') === 'all' ? 200 : 401, {}, '{"token":"given"}');
        return;
      }
      const overrideStatus = behaviour.override?.(request);
      if (overrideStatus !== undefined) {
        respond(overrideStatus, {}, '{"errors":[]}');
        return;
      }
      if (behaviour.login === 'basic' && authorization !== basic) {
        respond(401, { 'www-authenticate': 'Basic realm="r"' });
        return;
      }
      if (behaviour.login === 'token' && authorization !== 'Bearer given') {
        respond(401, { 'www-authenticate': `Bearer realm="${behaviour.realm ?? '/token'}",service="s",scope="all"` });
        return;
      }
      if (!url.pathname.startsWith('/v2/k8s/barque-probe/')) {
        respond(404);
        return;
      }
      if (request.method === 'POST') {
        respond(202, { location: `${url.pathname}some-upload?state=x` });
        return;
      }
      if (request.method === 'PUT') {
        const digest = `sha256:${createHash('sha256').update(body).digest('hex')}`;
        content.set(digest, behaviour.corrupt ? Buffer.from('else') : body);
        respond(201);
        return;
      }
      const name = url.pathname.slice(url.pathname.lastIndexOf('/') + 1);
      if (request.method === 'DELETE') {
        respond(content.delete(name) ? 202 : 404);
        return;
      }
      const found = content.get(name);
      respond(found ? 200 : 404, {}, found);
    });
  };
}

async function startRegistry(behaviour: Behaviour = {}, tls?: { key: string; cert: string }) {
  const content = new Map<string, Buffer>();
  const server = tls
    ? createTlsServer(tls, registryHandler(behaviour, content))
    : createServer(registryHandler(behaviour, content));
  servers.push(server);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const bound = server.address();
  if (bound === null || typeof bound === 'string') throw new Error('no port');
  return { port: bound.port, content };
}

const spec = (change: object): ExternalRegistry => {
  const parsed = registrySpec.parse({ kind: 'external', address: 'registry.corp', project: 'k8s', plainHttp: true, ...change });
  if (parsed.kind !== 'external') throw new Error('not external');
  return parsed;
};
const login = { user: 'robot', secret: 'harbor' };

describe('probeRegistry', () => {
  test('pushes an image, pulls it back and deletes it', async () => {
    const { port, content } = await startRegistry();
    expect(await probeRegistry(spec({ port }), dial, undefined, signal)).toEqual({ outcome: 'served', detail: '' });
    // the registry itself removes unused blobs
    expect([...content.values()].filter((bytes) => bytes.includes('schemaVersion'))).toEqual([]);
  });

  test.each(['basic', 'token'] as const)('logs in (%s)', async (kind) => {
    const { port } = await startRegistry({ login: kind });
    const probe = (password: string | undefined) => probeRegistry(spec({ port, login }), dial, password, signal);
    expect(await probe('secret')).toMatchObject({ outcome: 'served' });
    expect(await probe('wrong')).toMatchObject({ outcome: 'login' });
    expect(await probe(undefined)).toMatchObject({ outcome: 'login' });
  });

  test('gets a token from another host only if the spec names that host', async () => {
    const { port } = await startRegistry({ login: 'token', realm: `http://gitlab.corp:${(await startRegistry()).port}/token` });
    const probe = (tokenHost?: string) => probeRegistry(spec({ port, login, tokenHost }), dial, 'secret', signal);
    expect(await probe('gitlab.corp')).toMatchObject({ outcome: 'served' });
    for (const other of [undefined, 'sso.corp'])
      expect(await probe(other)).toEqual({
        outcome: 'login',
        detail: 'the token service is on gitlab.corp, which is not registry.tokenHost',
      });
  });

  test('reports a missing project, and missing permission to push', async () => {
    const { port } = await startRegistry();
    expect(await probeRegistry(spec({ port, project: 'other' }), dial, undefined, signal)).toMatchObject({ outcome: 'project' });
    const closed = await startRegistry({ override: ({ method }) => (method === 'POST' ? 403 : undefined) });
    expect(await probeRegistry(spec({ port: closed.port }), dial, undefined, signal)).toEqual({
      outcome: 'denied',
      detail: 'HTTP 403 {"errors":[]}',
    });
  });

  test('never reveals the credentials, even if the registry echoes them', async () => {
    const server = createServer(({ headers }, response) => {
      const { authorization = '' } = headers;
      response
        .writeHead(authorization === '' ? 401 : 403, { 'www-authenticate': 'Basic realm="r"' })
        .end(`you said ${authorization}`);
    });
    servers.push(server);
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const bound = server.address();
    const port = bound !== null && typeof bound !== 'string' ? bound.port : 0;
    expect(await probeRegistry(spec({ port, login }), dial, 'secret', signal)).toEqual({
      outcome: 'denied',
      detail: 'HTTP 403 you said Basic ********',
    });
  });

  test('reports a registry that returns corrupt content', async () => {
    const { port } = await startRegistry({ corrupt: true });
    expect(await probeRegistry(spec({ port }), dial, undefined, signal)).toMatchObject({ outcome: 'corrupt' });
  });

  test('trusts only the CA in the spec', async () => {
    const { kubernetes } = await createAuthorities(new Date(), {
      algorithm: 'ecdsa-p256',
      validity: { authorities: 2, leaves: 1 },
    });
    const { port } = await startRegistry({}, { key: kubernetes.key, cert: kubernetes.certificate });
    const probe = (change: object) => probeRegistry(spec({ port, plainHttp: false, ...change }), dial, undefined, signal);
    expect(await probe({})).toMatchObject({ outcome: 'untrusted' });
    // the CA is trusted, but the certificate has another name
    expect(await probe({ ca: kubernetes.certificate })).toMatchObject({ outcome: 'untrusted' });
    const identity = {
      commonName: 'registry',
      organizations: [],
      sans: { dns: ['registry.corp'], ip: [] },
      ...lifetimeInDays(1),
    };
    const leaf = await issue(kubernetes, { ...identity, purposes: ['server'] }, new Date(), 'ecdsa-p256');
    const named = await startRegistry({}, { key: leaf.key, cert: leaf.certificate });
    expect(await probe({ ca: kubernetes.certificate, port: named.port })).toMatchObject({ outcome: 'served' });
    expect(await probe({ port: named.port })).toMatchObject({ outcome: 'untrusted' });
  });

  test('reports a registry that does not answer or does not use TLS', async () => {
    const refused: Dial = ({ address, port }) =>
      Promise.reject(new ProblemError(problem('ssh.unreachable', { address, port, reason: 'refused' }, { host: 'm1' })));
    expect(await probeRegistry(spec({}), refused, undefined, signal)).toMatchObject({ outcome: 'unreachable' });
    const { port } = await startRegistry();
    expect(await probeRegistry(spec({ port, plainHttp: false }), dial, undefined, signal)).toMatchObject({
      outcome: 'untrusted',
    });
  });

  test('is skipped if the host does not allow port forwarding', async () => {
    const noForwarding: Dial = ({ address, port }) =>
      Promise.reject(new ProblemError(problem('ssh.forwarding-refused', { bastion: 'm1', address, port }, { host: 'm1' })));
    expect(await probeRegistry(spec({}), noForwarding, undefined, signal)).toMatchObject({ outcome: 'not-asked' });
    expect(await probeRegistry(spec({}), undefined, undefined, signal)).toMatchObject({ outcome: 'not-asked' });
  });

  const probeHostileRegistry = async (answer: (response: ServerResponse) => void) => {
    const dialled = new Set<string>();
    const recordingDial: Dial = (to, abort) => {
      dialled.add(to.address);
      return dial(to, abort);
    };
    const server = createServer((request, response) => request.resume().on('end', () => answer(response)));
    servers.push(server);
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const bound = server.address();
    const port = bound !== null && typeof bound !== 'string' ? bound.port : 0;
    return { found: await probeRegistry(spec({ port, login }), recordingDial, 'secret', signal), dialled: [...dialled] };
  };

  test('sends the credentials to no other host', async () => {
    const token = { 'www-authenticate': 'Bearer realm="http://elsewhere.example/token"' };
    expect(await probeHostileRegistry((response) => response.writeHead(401, token).end())).toMatchObject({
      found: { outcome: 'login' },
      dialled: ['registry.corp'],
    });
    for (const location of [
      'http://registry.corp//elsewhere.example/up',
      '//elsewhere.example/up',
      'http://elsewhere.example/up',
    ])
      expect((await probeHostileRegistry((response) => response.writeHead(202, { location }).end())).dialled).toEqual([
        'registry.corp',
      ]);
  });

  test('fails if the registry switches to another protocol', async () => {
    const { found } = await probeHostileRegistry((response) =>
      response.socket?.write('HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: none\r\n\r\n'),
    );
    expect(found).toEqual({ outcome: 'corrupt', detail: 'HTTP 101' });
  });
});
