import { createHash } from 'node:crypto';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import { connect } from 'node:net';
import { afterEach, describe, expect, test } from 'vitest';
import { registry as registrySpec } from '../../../../shared/spec/cluster-spec.ts';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { createAuthorities } from '../../secrets/pki/authorities.ts';
import { lasting } from '../../secrets/pki/identities.ts';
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

/** Connects to this machine, whatever host name is requested. */
const dial: Dial = ({ port }) => Promise.resolve(connect({ host: '127.0.0.1', port }));

interface Behaviour {
  /** Answers a request before anything else does. */
  readonly instead?: (request: IncomingMessage) => number | undefined;
  /** The accepted login: a password, or a token that was issued for it. */
  readonly login?: 'basic' | 'token';
  /** The address of the token service. */
  readonly realm?: string;
  readonly corrupt?: boolean;
}

/** A small registry with one project, according to the OCI distribution specification. */
function answers(behaviour: Behaviour, content: Map<string, Buffer>) {
  const basic = `Basic ${Buffer.from('robot:secret').toString('base64')}`;
  return (request: IncomingMessage, response: ServerResponse) => {
    const chunks: Buffer[] = [];
    request.on('data', (chunk: Buffer) => chunks.push(chunk));
    request.on('end', () => {
      const body = Buffer.concat(chunks);
      const url = new URL(request.url ?? '/', 'http://registry');
      const { authorization } = request.headers;
      const say = (status: number, headers: Record<string, string> = {}, text: Buffer | string = '') => {
        response.writeHead(status, headers).end(text);
      };
      if (url.pathname === '/token') {
        say(authorization === basic && url.searchParams.get('scope') === 'all' ? 200 : 401, {}, '{"token":"given"}');
        return;
      }
      const instead = behaviour.instead?.(request);
      if (instead !== undefined) {
        say(instead, {}, '{"errors":[]}');
        return;
      }
      if (behaviour.login === 'basic' && authorization !== basic) {
        say(401, { 'www-authenticate': 'Basic realm="r"' });
        return;
      }
      if (behaviour.login === 'token' && authorization !== 'Bearer given') {
        say(401, { 'www-authenticate': `Bearer realm="${behaviour.realm ?? '/token'}",service="s",scope="all"` });
        return;
      }
      if (!url.pathname.startsWith('/v2/k8s/barque-probe/')) {
        say(404);
        return;
      }
      if (request.method === 'POST') {
        say(202, { location: `${url.pathname}some-upload?state=x` });
        return;
      }
      if (request.method === 'PUT') {
        const digest = `sha256:${createHash('sha256').update(body).digest('hex')}`;
        content.set(digest, behaviour.corrupt ? Buffer.from('else') : body);
        say(201);
        return;
      }
      const name = url.pathname.slice(url.pathname.lastIndexOf('/') + 1);
      if (request.method === 'DELETE') {
        say(content.delete(name) ? 202 : 404);
        return;
      }
      const found = content.get(name);
      say(found ? 200 : 404, {}, found);
    });
  };
}

async function serving(behaviour: Behaviour = {}, tls?: { key: string; cert: string }) {
  const content = new Map<string, Buffer>();
  const server = tls ? createTlsServer(tls, answers(behaviour, content)) : createServer(answers(behaviour, content));
  servers.push(server);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const at = server.address();
  if (at === null || typeof at === 'string') throw new Error('no port');
  return { port: at.port, content };
}

const spec = (change: object): ExternalRegistry => {
  const parsed = registrySpec.parse({ kind: 'external', address: 'registry.corp', project: 'k8s', plainHttp: true, ...change });
  if (parsed.kind !== 'external') throw new Error('not external');
  return parsed;
};
const login = { user: 'robot', secret: 'harbor' };

describe('testing a registry', () => {
  test('pushes an image, pulls it back and deletes it', async () => {
    const { port, content } = await serving();
    expect(await probeRegistry(spec({ port }), dial, undefined, signal)).toEqual({ outcome: 'served', detail: '' });
    // the registry itself removes unused blobs
    expect([...content.values()].filter((bytes) => bytes.includes('schemaVersion'))).toEqual([]);
  });

  test.each(['basic', 'token'] as const)('logs in (%s)', async (kind) => {
    const { port } = await serving({ login: kind });
    const ask = (password: string | undefined) => probeRegistry(spec({ port, login }), dial, password, signal);
    expect(await ask('secret')).toMatchObject({ outcome: 'served' });
    expect(await ask('wrong')).toMatchObject({ outcome: 'login' });
    expect(await ask(undefined)).toMatchObject({ outcome: 'login' });
  });

  test('gets a token from another host only if the spec names that host', async () => {
    const { port } = await serving({ login: 'token', realm: `http://gitlab.corp:${(await serving()).port}/token` });
    const ask = (tokenHost?: string) => probeRegistry(spec({ port, login, tokenHost }), dial, 'secret', signal);
    expect(await ask('gitlab.corp')).toMatchObject({ outcome: 'served' });
    for (const other of [undefined, 'sso.corp'])
      expect(await ask(other)).toEqual({
        outcome: 'login',
        detail: 'it sends to gitlab.corp for a token, which is not registry.tokenHost',
      });
  });

  test('reports a missing project, and missing permission to push', async () => {
    const { port } = await serving();
    expect(await probeRegistry(spec({ port, project: 'other' }), dial, undefined, signal)).toMatchObject({ outcome: 'project' });
    const closed = await serving({ instead: ({ method }) => (method === 'POST' ? 403 : undefined) });
    expect(await probeRegistry(spec({ port: closed.port }), dial, undefined, signal)).toEqual({
      outcome: 'denied',
      detail: 'HTTP 403 {"errors":[]}',
    });
  });

  test('never reveals the login, even if the registry repeats it', async () => {
    const server = createServer(({ headers }, response) => {
      const { authorization = '' } = headers;
      response
        .writeHead(authorization === '' ? 401 : 403, { 'www-authenticate': 'Basic realm="r"' })
        .end(`you said ${authorization}`);
    });
    servers.push(server);
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const at = server.address();
    const port = at !== null && typeof at !== 'string' ? at.port : 0;
    expect(await probeRegistry(spec({ port, login }), dial, 'secret', signal)).toEqual({
      outcome: 'denied',
      detail: 'HTTP 403 you said Basic ********',
    });
  });

  test('reports different content', async () => {
    const { port } = await serving({ corrupt: true });
    expect(await probeRegistry(spec({ port }), dial, undefined, signal)).toMatchObject({ outcome: 'corrupt' });
  });

  test('trusts only the CA in the spec', async () => {
    const { kubernetes } = await createAuthorities(new Date(), {
      algorithm: 'ecdsa-p256',
      validity: { authorities: 2, leaves: 1 },
    });
    const { port } = await serving({}, { key: kubernetes.key, cert: kubernetes.certificate });
    const ask = (change: object) => probeRegistry(spec({ port, plainHttp: false, ...change }), dial, undefined, signal);
    expect(await ask({})).toMatchObject({ outcome: 'untrusted' });
    // the CA is trusted, but the certificate has another name
    expect(await ask({ ca: kubernetes.certificate })).toMatchObject({ outcome: 'untrusted' });
    const identity = { commonName: 'registry', organizations: [], sans: { dns: ['registry.corp'], ip: [] }, ...lasting(1) };
    const leaf = await issue(kubernetes, { ...identity, purposes: ['server'] }, new Date(), 'ecdsa-p256');
    const named = await serving({}, { key: leaf.key, cert: leaf.certificate });
    expect(await ask({ ca: kubernetes.certificate, port: named.port })).toMatchObject({ outcome: 'served' });
    expect(await ask({ port: named.port })).toMatchObject({ outcome: 'untrusted' });
  });

  test('reports a registry that does not answer or does not use TLS', async () => {
    const refused: Dial = ({ address, port }) =>
      Promise.reject(new ProblemError(problem('ssh.unreachable', { address, port, reason: 'refused' }, { host: 'm1' })));
    expect(await probeRegistry(spec({}), refused, undefined, signal)).toMatchObject({ outcome: 'unreachable' });
    const { port } = await serving();
    expect(await probeRegistry(spec({ port, plainHttp: false }), dial, undefined, signal)).toMatchObject({
      outcome: 'untrusted',
    });
  });

  test('is skipped if the host does not allow port forwarding', async () => {
    const barred: Dial = ({ address, port }) =>
      Promise.reject(new ProblemError(problem('ssh.forwarding-refused', { bastion: 'm1', address, port }, { host: 'm1' })));
    expect(await probeRegistry(spec({}), barred, undefined, signal)).toMatchObject({ outcome: 'not-asked' });
    expect(await probeRegistry(spec({}), undefined, undefined, signal)).toMatchObject({ outcome: 'not-asked' });
  });

  const hostile = async (answer: (response: ServerResponse) => void) => {
    const asked = new Set<string>();
    const watching: Dial = (to, over) => {
      asked.add(to.address);
      return dial(to, over);
    };
    const server = createServer((request, response) => request.resume().on('end', () => answer(response)));
    servers.push(server);
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const at = server.address();
    const port = at !== null && typeof at !== 'string' ? at.port : 0;
    return { found: await probeRegistry(spec({ port, login }), watching, 'secret', signal), asked: [...asked] };
  };

  test('sends the login to no other host', async () => {
    const token = { 'www-authenticate': 'Bearer realm="http://elsewhere.example/token"' };
    expect(await hostile((response) => response.writeHead(401, token).end())).toMatchObject({
      found: { outcome: 'login' },
      asked: ['registry.corp'],
    });
    for (const location of [
      'http://registry.corp//elsewhere.example/up',
      '//elsewhere.example/up',
      'http://elsewhere.example/up',
    ])
      expect((await hostile((response) => response.writeHead(202, { location }).end())).asked).toEqual(['registry.corp']);
  });

  test('ends where a registry answers with another protocol', async () => {
    const { found } = await hostile((response) =>
      response.socket?.write('HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: none\r\n\r\n'),
    );
    expect(found).toEqual({ outcome: 'corrupt', detail: 'HTTP 101' });
  });
});
