import type { Leaf } from '../../cluster/certificates/leaves.ts';
import type { Language } from '../../model/language.ts';
import type { Problem } from '../../problems/problem.ts';

/** What a certificate renewal will do, before it starts. */
interface RenewalOutline {
  /** The leaf certificates to reissue. */
  readonly leaves: readonly Leaf[];
  /** The start time of the interrupted renewal that is resumed, if any. */
  readonly begun: string | undefined;
  /** One problem for each worker that is skipped because it is unreachable. */
  readonly unreached: readonly Problem[];
}

interface Texts {
  readonly heading: (count: number, hosts: number) => string;
  readonly leaf: (where: string, subject: string, names: string) => string;
  readonly workspace: string;
  readonly resuming: (startedAt: string) => string;
  readonly skippedHost: (host: string) => string;
  readonly nothing: string;
}

const texts: Readonly<Record<Language, Texts>> = {
  en: {
    heading: (count, hosts) => `${count} new certificates on ${hosts} nodes, signed by the cluster's own CAs:`,
    leaf: (where, subject, names) => `  ${where}: ${subject}${names === '' ? '' : `, for ${names}`}`,
    workspace: 'this workspace',
    resuming: (startedAt) => `Resuming the renewal started at ${startedAt}. The new certificates were already issued.`,
    skippedHost: (host) => `  ${host} is unreachable and is skipped. When it is back, run: barque certs renew --node ${host}`,
    nothing: 'There is nothing to renew.',
  },
  zh: {
    heading: (count, hosts) => `将更换 ${hosts} 个节点上的 ${count} 个证书，由集群现有的 CA 签发：`,
    leaf: (where, subject, names) => `  ${where}：${subject}${names === '' ? '' : `，用于 ${names}`}`,
    workspace: '本工作区',
    resuming: (startedAt) => `继续 ${startedAt} 开始的续期：新证书已经生成。`,
    skippedHost: (host) => `  ${host} 不可达，本次跳过。恢复后请执行：barque certs renew --node ${host}`,
    nothing: '没有需要更换的证书。',
  },
};

/** Lists the certificates that will be signed, with their subjects and SANs. */
export function renewalSummary(
  { leaves, begun: startedAt, unreached: unreachable }: RenewalOutline,
  language: Language,
): string[] {
  const messages = texts[language];
  if (leaves.length === 0) return [messages.nothing];
  const hosts = new Set(leaves.flatMap((leaf) => (leaf.on === undefined ? [] : [leaf.on.host])));
  const lines = leaves.map(({ on: location, identity: { commonName, organizations, sans } }) => {
    const path =
      location === undefined ? '' : ` ${location.storage.as === 'pair' ? location.storage.certificate : location.storage.path}`;
    const subject = [...organizations.map((group) => `O=${group}`), `CN=${commonName}`].join(', ');
    return messages.leaf(`${location?.host ?? messages.workspace}${path}`, subject, [...sans.dns, ...sans.ip].join(' '));
  });
  const skipped = unreachable.flatMap(({ host }) => (host === undefined ? [] : [messages.skippedHost(host)]));
  return [
    ...(startedAt === undefined ? [] : [messages.resuming(startedAt)]),
    messages.heading(leaves.length, hosts.size),
    ...lines,
    ...skipped,
  ];
}
