import { createHash, createPrivateKey, type KeyObject } from 'node:crypto';
import type { HostCertificate } from '../../../shared/adopt/observed.ts';
import { replaceFileScript } from '../../../shared/adopt/scripts.ts';
import type { Node } from '../node/node.ts';
import { put, read } from '../node/verbs.ts';
import { parseCertificatePem } from '../secrets/pki/inspect.ts';
import { commandFailed, mustRun } from './host-commands.ts';
import { maxFileBytes } from './inspect-host.ts';

/** Reads a CA's private key into memory. Undefined if the file next to the CA does not hold its key. */
export async function readAuthorityKey(
  node: Node,
  { pem, keyPath = '' }: HostCertificate,
  signal: AbortSignal,
): Promise<KeyObject | undefined> {
  const [text] = await node.request([read(keyPath, maxFileBytes)], signal);
  try {
    const key = createPrivateKey(text ?? '');
    return parseCertificatePem(pem).checkPrivateKey(key) ? key : undefined;
  } catch {
    return undefined;
  }
}

const bare = (block: string): string => block.replace(/\s/g, '');

const hasCertificate = (text: string, pem: string): boolean =>
  [text, ...(text.match(/(?<=-data: *)\S+/g) ?? []).map((data) => Buffer.from(data, 'base64').toString('latin1'))].some((one) =>
    bare(one).includes(bare(pem)),
  );

/** Replaces one certificate in the text of a PEM file or a kubeconfig. All other bytes stay. */
export function withCertificate(
  text: string,
  { pem, embedded }: Pick<HostCertificate, 'pem' | 'embedded'>,
  replacement: string,
): string {
  const replaceBlock = (blocks: string) =>
    blocks.replace(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/, (block) =>
      bare(block) === bare(pem) ? replacement.trim() : block,
    );
  if (embedded === undefined) return replaceBlock(text);
  return text.replace(
    embedded,
    Buffer.from(replaceBlock(Buffer.from(embedded, 'base64').toString('latin1')), 'latin1').toString('base64'),
  );
}

/** A certificate in a file, and what it is to become. */
export interface Replacement {
  readonly certificate: HostCertificate;
  readonly pem: (signal: AbortSignal) => Promise<string>;
}

/** Keeps the first certificate that is signed, so that a repeated step recognises it in the file. */
export function signedOnce(sign: Replacement['pem']): Replacement['pem'] {
  let signed: string | undefined;
  return async (signal) => {
    const pem = signed ?? (await sign(signal));
    return (signed ??= pem);
  };
}

export async function replaceCertificates(node: Node, all: readonly Replacement[], signal: AbortSignal): Promise<void> {
  for (const { certificate, pem } of all) await replaceCertificate(node, certificate, await pem(signal), signal);
}

/** Replaces one certificate in a file on a host, atomically. The file keeps its owner and mode. */
async function replaceCertificate(
  node: Node,
  certificate: HostCertificate,
  replacement: string,
  signal: AbortSignal,
): Promise<void> {
  const { path } = certificate;
  const [content = Buffer.alloc(0)] = await node.request([read(path, maxFileBytes)], signal);
  const before = content.toString('latin1');
  const after = withCertificate(before, certificate, replacement);
  // the step is repeated after a lost connection
  if (after === before && hasCertificate(before, replacement)) return;
  if (after === before) throw commandFailed(node, `replace ${path}`, 1, `${path} was modified concurrently`);
  const staged = `${path}.barque-new`;
  await node.request([put(staged, 0o600, Buffer.from(after, 'latin1'), 'secret')], signal);
  const digest = createHash('sha256').update(content).digest('hex');
  await mustRun(node, `replace ${path}`, 60, replaceFileScript(staged, path, digest), signal);
}
