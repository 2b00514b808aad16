import { dump, load } from 'js-yaml';
import { draft } from '../../../../shared/spec/draft/draft.ts';
import { limits } from '../../../../shared/model/limits.ts';
import { clusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { specYaml } from '../../../../shared/spec/parse.ts';
import { masked } from '../../workspace/journal/mask.ts';

/** Stands for a text whose structure is unknown, so that its secrets cannot be found. */
export const leftOut = `${masked} (left out: it could not be parsed)`;

/** The keys of a spec below which anything may be written. */
const freeForm: readonly string[] = ['values', 'merge'];

const secretKey = /pass|pwd|secret|token|key|auth|credential/i;
/** Masking every `systemd` or `/var/lib` would ruin the logs. */
const ordinary = /^([A-Za-z]+|\/[\w./-]*|.{0,5})$/;

/**
 * Blanks the free-form parts of specs, drafts and requests by their structure: chart values, `merge`, and the draft's additional YAML.
 * Keys and booleans stay; comments do not.
 */
export class Redactor {
  /** Blanked values that may be secrets. A journal or a log may quote them. */
  readonly values = new Set<string>();

  spec(text: string): string {
    const document = text.length > limits.specCharacters ? undefined : documentIn(specYaml(text));
    const blanked = this.#freeForm(document);
    // a misspelt or unknown key may have a secret below it
    return clusterSpec.safeParse(document).success ? dump(blanked, { lineWidth: -1, noRefs: true }) : leftOut;
  }

  draft(text: string): string {
    const { data } = draft.safeParse(jsonIn(text));
    return data === undefined ? leftOut : this.#json(data, 'more', (more) => this.#more(more));
  }

  order(text: string): string {
    const request = jsonIn(text);
    return isMap(request) ? this.#json(request, 'spec', (spec) => this.spec(spec)) : leftOut;
  }

  /** JSON in which the YAML texts under a key are blanked. */
  #json(content: object, key: string, blank: (yaml: string) => string): string {
    const replace = (name: string, value: unknown): unknown => (name === key && typeof value === 'string' ? blank(value) : value);
    return `${JSON.stringify(this.#freeForm(content), replace, 2)}\n`;
  }

  /** It may be half typed, so no key says what is below it. */
  #more(text: string): string {
    if (text.trim() === '') return '';
    const document = documentIn(text);
    return isMap(document) ? dump(this.#all(document, ''), { lineWidth: -1, noRefs: true }) : leftOut;
  }

  #freeForm(value: unknown): unknown {
    if (Array.isArray(value)) return value.map((one) => this.#freeForm(one));
    if (!isMap(value)) return value;
    return mapValues(value, (key, inside) => (freeForm.includes(key) ? this.#all(inside, '') : this.#freeForm(inside)));
  }

  /** @param about the keys above the value; for a `value`, the `name` beside it, as in a list of arguments or environment variables */
  #all(value: unknown, about: string): unknown {
    if (Array.isArray(value)) return value.map((one) => this.#all(one, about));
    if (isMap(value)) {
      const name = typeof value['name'] === 'string' ? value['name'] : '';
      return mapValues(value, (key, inside) => this.#all(inside, `${about} ${key === 'value' ? name : key}`));
    }
    if (value === null || value === '' || typeof value === 'boolean') return value;
    const text = typeof value === 'string' ? value : JSON.stringify(value);
    if (secretKey.test(about) || (typeof value === 'string' && !ordinary.test(text))) this.values.add(text);
    return masked;
  }
}

const isMap = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const mapValues = (map: Readonly<Record<string, unknown>>, change: (key: string, value: unknown) => unknown): object =>
  Object.fromEntries(Object.entries(map).map(([key, value]) => [key, change(key, value)]));

function documentIn(text: string): unknown {
  try {
    return load(text, { maxAliases: 0, maxDepth: 50 });
  } catch {
    return undefined;
  }
}

function jsonIn(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
