import type { EtcdMemberName } from './etcd-member.ts';

/**
 * A part of a document that is known only when it is sent: a secret from the vault, a certificate made in the same run, or the
 * present members of etcd. A plan shows the name (`pki.etcd-ca.key`) instead. Secrets are masked wherever they could be shown.
 */
export type DeferredValue =
  | { readonly secret: string; readonly encoding: Encoding }
  | { readonly certificate: string; readonly encoding: Encoding }
  /** The members for ETCD_INITIAL_CLUSTER of a joining member, including itself. */
  | { readonly membersWith: EtcdMemberName; readonly encoding: Encoding };
export type Encoding = 'utf8' | 'base64';

export const etcdMembersWith = (member: EtcdMemberName): DeferredValue => ({ membersWith: member, encoding: 'utf8' });

/** The name of a deferred value, which plans show instead of it. */
export function deferredName(value: DeferredValue): string {
  if ('secret' in value) return value.secret;
  return 'certificate' in value ? value.certificate : 'etcd.members';
}

/** A document: plain text, or text with deferred values in between. */
export type Content = string | readonly (string | DeferredValue)[];

export const secret = (name: string, encoding: Encoding = 'utf8'): DeferredValue => ({ secret: name, encoding });
export const certificate = (name: string, encoding: Encoding = 'utf8'): DeferredValue => ({ certificate: name, encoding });

/** Builds a `Content` from a template literal whose holes are text or deferred values; adjacent text is joined. */
export function document(
  strings: TemplateStringsArray,
  ...holes: readonly (string | number | DeferredValue | Content)[]
): Content {
  const parts: (string | DeferredValue)[] = [];
  const add = (part: string | DeferredValue) => {
    const last = parts.at(-1);
    if (typeof part === 'string' && typeof last === 'string') parts[parts.length - 1] = last + part;
    else if (part !== '') parts.push(part);
  };
  strings.forEach((text, i) => {
    add(text);
    const hole = holes[i];
    if (hole === undefined) return;
    if (typeof hole === 'number') add(String(hole));
    else if (typeof hole === 'string' || 'encoding' in hole) add(hole);
    else hole.forEach(add);
  });
  return parts.length === 1 && typeof parts[0] === 'string' ? parts[0] : parts;
}

/** Whether a document holds a secret, so that neither it nor a diff of it may be shown. */
export const holdsSecret = (content: Content): boolean =>
  typeof content !== 'string' && content.some((part) => typeof part !== 'string' && 'secret' in part);

/** The document as `plan` shows it: deferred values by name, in angle brackets. */
export const shown = (content: Content): string =>
  typeof content === 'string'
    ? content
    : content
        .map((part) => {
          if (typeof part === 'string') return part;
          const kind = 'secret' in part ? 'secret ' : 'certificate' in part ? 'certificate ' : '';
          return `<${kind}${deferredName(part)}>`;
        })
        .join('');
