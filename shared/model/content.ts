import type { EtcdMemberName } from './etcd-member.ts';

/**
 * A value in a document that is resolved only when the document is sent: a secret from the vault, a certificate issued in the
 * same run, or the current etcd members. A plan shows its name (`pki.etcd-ca.key`) instead. Secrets are masked in all output.
 */
export type DeferredValue =
  | { readonly secret: string; readonly encoding: Encoding }
  | { readonly certificate: string; readonly encoding: Encoding }
  /** The value of ETCD_INITIAL_CLUSTER for a joining etcd member: the current members plus the member `membersWith`. */
  | { readonly membersWith: EtcdMemberName; readonly encoding: Encoding };
export type Encoding = 'utf8' | 'base64';

export const deferredInitialCluster = (member: EtcdMemberName): DeferredValue => ({ membersWith: member, encoding: 'utf8' });

/** The name that plans show in place of a deferred value. */
export function deferredName(value: DeferredValue): string {
  if ('secret' in value) return value.secret;
  return 'certificate' in value ? value.certificate : 'etcd.members';
}

/** A document: plain text, or text with deferred values in between. */
export type Content = string | readonly (string | DeferredValue)[];

export const secret = (name: string, encoding: Encoding = 'utf8'): DeferredValue => ({ secret: name, encoding });
export const certificate = (name: string, encoding: Encoding = 'utf8'): DeferredValue => ({ certificate: name, encoding });

/** Builds a `Content` from a template literal that interpolates text or deferred values. Adjacent text is joined. */
export function document(
  strings: TemplateStringsArray,
  ...values: readonly (string | number | DeferredValue | Content)[]
): Content {
  const parts: (string | DeferredValue)[] = [];
  const add = (part: string | DeferredValue) => {
    const last = parts.at(-1);
    if (typeof part === 'string' && typeof last === 'string') parts[parts.length - 1] = last + part;
    else if (part !== '') parts.push(part);
  };
  strings.forEach((text, i) => {
    add(text);
    const value = values[i];
    if (value === undefined) return;
    if (typeof value === 'number') add(String(value));
    else if (typeof value === 'string' || 'encoding' in value) add(value);
    else value.forEach(add);
  });
  return parts.length === 1 && typeof parts[0] === 'string' ? parts[0] : parts;
}

/** Whether a document contains a secret. Neither its text nor its diff may be shown then. */
export const containsSecret = (content: Content): boolean =>
  typeof content !== 'string' && content.some((part) => typeof part !== 'string' && 'secret' in part);

/** Formats a document for `barque plan`, with the names of deferred values in angle brackets. */
export const formatContent = (content: Content): string =>
  typeof content === 'string'
    ? content
    : content
        .map((part) => {
          if (typeof part === 'string') return part;
          const kind = 'secret' in part ? 'secret ' : 'certificate' in part ? 'certificate ' : '';
          return `<${kind}${deferredName(part)}>`;
        })
        .join('');
