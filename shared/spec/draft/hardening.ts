import { dump, load } from 'js-yaml';
import { type HardeningId, hardeningSchema } from '../../components/chosen.ts';
import { isObject } from '../../model/merge.ts';
import type { Draft } from './draft.ts';

// Stored drafts have the hardening among their further settings, so its control reads and writes that YAML.

function mapIn(text: string): object | undefined {
  try {
    const document = text.trim() === '' ? {} : (load(text, { maxAliases: 0, maxDepth: 50 }) ?? {});
    return isObject(document) ? document : undefined;
  } catch {
    return undefined;
  }
}

export const hardeningIn = ({ more }: Pick<Draft, 'more'>): HardeningId | undefined =>
  hardeningSchema.safeParse(Reflect.get(mapIn(more) ?? {}, 'hardening')).data;

/** Comments stay, unless the YAML is in a form that a line cannot be added to. */
export function withHardening(draft: Draft, hardening: HardeningId): Draft {
  const rest = draft.more.replace(/^hardening:.*\n?/m, '');
  const more = `hardening: ${hardening}\n${rest}`;
  const before = mapIn(draft.more);
  const isSound = before === undefined || hardeningIn({ more }) === hardening;
  return { ...draft, more: isSound ? more : dump({ ...before, hardening }, { lineWidth: -1 }) };
}
