import { Agent, type IncomingHttpHeaders, request } from 'node:http';
import { type Duplex, Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { connect as connectTls, rootCertificates } from 'node:tls';
import { z } from 'zod';
import type { RegistryAnswer } from '../../../../shared/model/facts.ts';
import type { RegistrySettings } from '../../../../shared/components/chosen.ts';
import { registryUrl } from '../../../../shared/components/registry/external/definition.ts';
import { jsonIn } from '../../../../shared/model/text/json.ts';
import type { Dial } from '../../ssh/transport.ts';

// Facts: https://github.com/opencontainers/distribution-spec/blob/v1.1.0/spec.md and
// https://distribution.github.io/distribution/spec/auth/token/

export type ExternalRegistry = RegistrySettings<'external'>;

/** The time limit for one answer, and its largest size. */
const patienceMs = 15_000;
const largest = 64 * 1024;
/** How long a large body may make no progress: the system holds back megabytes of it, which a slow line takes a while for. */
const stillMs = 120_000;

/** An answer of a registry. */
export interface RegistryResponse {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly body: Buffer;
}
/** Bytes that are not held in memory. */
export interface Large {
  readonly length: number;
  readonly read: () => AsyncIterable<Buffer>;
}

/** A request. A large body is read while it is sent. */
export interface RegistryRequest {
  readonly method: 'GET' | 'HEAD' | 'POST' | 'PATCH' | 'PUT' | 'DELETE';
  readonly body?: Buffer | Large;
  readonly type?: string;
  readonly headers?: Readonly<Record<string, string>>;
}

/** Why a registry does not serve. */
export class Verdict extends Error {
  constructor(
    readonly outcome: RegistryAnswer['outcome'],
    detail: string,
  ) {
    super(detail);
  }
}

/** Sends a request to the registry. `path` begins with a slash. */
export type RegistryClient = (asked: RegistryRequest, path: string) => Promise<RegistryResponse>;

/** The type of a manifest in the format of OCI. */
export const manifestType = 'application/vnd.oci.image.manifest.v1+json';
/** Why a request was refused. */
export function refusedBy({ status, body }: RegistryResponse): Verdict {
  const detail = `HTTP ${status} ${body.toString('utf8').slice(0, 300)}`;
  if (status === 401) return new Verdict('login', detail);
  if (status === 404) return new Verdict('project', detail);
  return new Verdict(status === 403 || status === 405 ? 'denied' : 'corrupt', detail);
}

/** The account of a registry. */
export interface Login {
  readonly user: string;
  readonly password: string;
}
export const basicOf = ({ user, password }: Login): string => Buffer.from(`${user}:${password}`).toString('base64');

/** How a registry is reached. */
export interface RegistryConnection {
  readonly registry: ExternalRegistry;
  readonly dial: Dial;
  readonly login: Login | undefined;
  readonly signal: AbortSignal;
}

/** Sends a request with the login that the registry wants: a password, or a token that is requested with it. */
export function registryClient(line: RegistryConnection): RegistryClient {
  const { registry, login } = line;
  const basic = login && `Basic ${basicOf(login)}`;
  const here = new URL(registryUrl(registry));
  let authorization: string | undefined;
  return async (asked, path) => {
    // not relative to it: after two slashes another host's name would follow, and get the login
    const url = new URL(`${here.origin}${path}`);
    const first = await exchange(line, url, asked, authorization);
    if (first.status !== 401) return first;
    const challenge = first.headers['www-authenticate'] ?? '';
    const realm = parameter(challenge, 'realm');
    if (!/^bearer\b/i.test(challenge) || realm === undefined) authorization = basic;
    else authorization = await tokenFrom(new URL(realm, here), challenge);
    if (authorization === undefined) return first;
    const said = await exchange(line, url, asked, authorization);
    return said.status === 401 && basic !== undefined ? await meant(said, basic) : said;
  };

  /** Harbor answers 401 to a known account too, if that lacks a right or there is no such project. */
  async function meant(said: RegistryResponse, basic: string): Promise<RegistryResponse> {
    const greeted = await exchange(line, new URL('/v2/', here), { method: 'GET' }, basic);
    if (greeted.status !== 200) return said;
    return { ...said, status: /project \S+ not found/i.test(said.body.toString('utf8')) ? 404 : 403 };
  }

  async function tokenFrom(realm: URL, challenge: string): Promise<string | undefined> {
    // the login is only sent to hosts that the spec names, and not over HTTP if the registry uses HTTPS
    if (realm.hostname !== here.hostname && realm.hostname !== registry.tokenHost)
      throw new Verdict('login', `it sends to ${realm.hostname} for a token, which is not registry.tokenHost`);
    if (here.protocol === 'https:' && realm.protocol !== 'https:')
      throw new Verdict('login', `it sends to ${realm.host} for a token, without TLS`);
    for (const name of ['service', 'scope']) {
      const value = parameter(challenge, name);
      if (value !== undefined) realm.searchParams.set(name, value);
    }
    const { status, body } = await exchange(line, realm, { method: 'GET' }, basic);
    if (status !== 200) throw new Verdict('login', `HTTP ${status} for a token`);
    const { data } = token.safeParse(jsonIn(body.toString()));
    const found = data?.token ?? data?.access_token;
    return found === undefined ? undefined : `Bearer ${found}`;
  }
}

const token = z.object({ token: z.string().optional(), access_token: z.string().optional() });
const parameter = (challenge: string, name: string) => new RegExp(`[ ,]${name}="([^"]*)"`, 'i').exec(challenge)?.[1];

/** Sends one request over its own connection. */
async function exchange(
  { registry, dial, signal }: RegistryConnection,
  url: URL,
  asked: RegistryRequest,
  authorization?: string,
): Promise<RegistryResponse> {
  const silent = new AbortController();
  // a registry may copy a large layer when its upload is finished
  const isLarge = asked.method === 'PUT' || (asked.body !== undefined && !Buffer.isBuffer(asked.body));
  const watch = setTimeout(() => silent.abort(new Error('silent')), isLarge ? stillMs : patienceMs);
  const over = AbortSignal.any([signal, silent.signal]);
  const port = Number(url.port || (url.protocol === 'https:' ? 443 : 80));
  let plain: Duplex | undefined;
  try {
    plain = await dial({ address: url.hostname, port }, over);
    plain.on('error', () => undefined);
    // a token service on another host may have a public certificate
    const ca =
      registry.ca === undefined ? undefined : [registry.ca, ...(url.hostname === registry.address ? [] : rootCertificates)];
    const stream = url.protocol === 'https:' ? await secured(plain, url.hostname, ca, over) : plain;
    return await ask(stream, url, asked, authorization, over, () => void watch.refresh());
  } finally {
    clearTimeout(watch);
    plain?.destroy();
  }
}

function secured(plain: Duplex, servername: string, ca: string[] | undefined, signal: AbortSignal): Promise<Duplex> {
  return new Promise((resolve, reject) => {
    const isName = !/^[\d.]+$/.test(servername);
    const tls = connectTls({
      socket: plain,
      host: servername,
      ...(isName ? { servername } : {}),
      ...(ca === undefined ? {} : { ca }),
    });
    const abort = () => reject(new Error('silent'));
    signal.addEventListener('abort', abort, { once: true });
    tls.once('secureConnect', () => resolve(tls));
    tls.on('error', (error: Error) =>
      reject(new Verdict('code' in error && isOfTrust(error.code) ? 'untrusted' : 'unreachable', error.message)),
    );
  });
}

/** Error codes of OpenSSL and Node for untrusted certificates, for wrong names, and for servers without TLS. */
const isOfTrust = (code: unknown): boolean =>
  typeof code === 'string' && /CERT|SIGNATURE|ALTNAME|ISSUER|WRONG_VERSION|EPROTO/.test(code);

function ask(
  stream: Duplex,
  url: URL,
  { method, body, type, headers: own }: RegistryRequest,
  authorization: string | undefined,
  signal: AbortSignal,
  isGoing: () => void,
): Promise<RegistryResponse> {
  return new Promise((resolve, reject) => {
    const agent = new Agent({ keepAlive: false });
    agent.createConnection = () => stream;
    const headers = {
      host: url.host,
      'user-agent': 'barque',
      accept: `${manifestType}, */*`,
      ...(authorization === undefined ? {} : { authorization }),
      ...(type === undefined ? {} : { 'content-type': type }),
      'content-length': body?.length ?? 0,
      ...own,
    };
    let isAnswered = false;
    const asking = request({ agent, method, path: `${url.pathname}${url.search}`, headers, signal }, (answer) => {
      isAnswered = true;
      const chunks: Buffer[] = [];
      let size = 0;
      answer.on('data', (chunk: Buffer) => {
        size += chunk.length;
        if (size > largest) answer.destroy(new Verdict('corrupt', `an answer of more than ${largest} bytes`));
        else chunks.push(chunk);
      });
      answer.once('error', reject);
      answer.once('close', () => reject(new Error('closed in its answer')));
      answer.once('end', () => resolve({ status: answer.statusCode ?? 0, headers: answer.headers, body: Buffer.concat(chunks) }));
    });
    // without a listener Node would only close the connection, and nobody would ever be told
    asking.once('upgrade', (answer) => reject(new Verdict('corrupt', `HTTP ${answer.statusCode ?? 0}`)));
    // the connection may close before its answer is read
    asking.once('close', () => {
      if (!isAnswered) reject(new Error('closed without an answer'));
    });
    asking.once('error', reject);
    if (body === undefined || Buffer.isBuffer(body)) asking.end(body);
    else pipeline(Readable.from(noting(body.read(), isGoing)), asking).catch(reject);
  });
}

/** Tells of each chunk that is taken. */
async function* noting(content: AsyncIterable<Buffer>, isGoing: () => void): AsyncIterable<Buffer> {
  for await (const chunk of content) {
    isGoing();
    yield chunk;
  }
}
