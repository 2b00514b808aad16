import { isObject, merge, type JsonObject } from '../../model/merge.ts';
import { yaml } from '../../model/text/yaml.ts';
import { parseExtraYaml } from './document.ts';
import type { Draft } from './draft.ts';

/**
 * Adds settings without a field to the draft's extra YAML (`more`). They are appended if the result is valid; otherwise the YAML is
 * rewritten below its comment lines.
 */
export function withExtraSettings(draft: Draft, settings: JsonObject): Draft {
  const appended = `${draft.more.trimEnd()}\n${yaml(settings)}`.replace(/^\n/, '');
  const { value } = parseExtraYaml(draft.more, '');
  if (!isObject(value) || parseExtraYaml(appended, '').problems.length === 0) return { ...draft, more: appended };
  const comments = draft.more.match(/^[ \t]*#.*$/gm) ?? [];
  return { ...draft, more: [...comments.map((line) => line.trim()), yaml(merge(value, settings))].join('\n') };
}
