import { dump, load } from 'js-yaml';
import { type HardeningId, hardeningSchema } from '../../components/chosen.ts';
import { isObject } from '../../model/merge.ts';
import type { Draft } from './draft.ts';

// A draft (the wizard's input) stores the hardening level in its extra YAML (`more`), so the form reads and writes that text.

function parseMap(text: string): object | undefined {
  try {
    const document = text.trim() === '' ? {} : (load(text, { maxAliases: 0, maxDepth: 50 }) ?? {});
    return isObject(document) ? document : undefined;
  } catch {
    return undefined;
  }
}

export const readDraftHardening = ({ more }: Pick<Draft, 'more'>): HardeningId | undefined =>
  hardeningSchema.safeParse(Reflect.get(parseMap(more) ?? {}, 'hardening')).data;

/** Sets the hardening. Comments are preserved, unless the YAML is in a style that a line cannot be prepended to. */
export function withHardening(draft: Draft, hardening: HardeningId): Draft {
  const rest = draft.more.replace(/^hardening:.*\n?/m, '');
  const more = `hardening: ${hardening}\n${rest}`;
  const before = parseMap(draft.more);
  const canPrepend = before === undefined || readDraftHardening({ more }) === hardening;
  return { ...draft, more: canPrepend ? more : dump({ ...before, hardening }, { lineWidth: -1 }) };
}
