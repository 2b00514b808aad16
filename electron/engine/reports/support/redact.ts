import { draftFile } from '../../../../shared/spec/draft/draft.ts';
import { limits } from '../../../../shared/model/limits.ts';
import { clusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { specYaml } from '../../../../shared/spec/parse.ts';
import { masked } from '../../workspace/journal/mask.ts';
import { referencedSecret } from '../../../../shared/model/free-form.ts';
import { secretName } from '../../../../shared/model/scalars.ts';
import { tryParseJson } from '../../../../shared/model/text/json.ts';
import { isMapping } from '../../../../shared/model/text/kubernetes-yaml.ts';
import { yaml, tryParseYaml } from '../../../../shared/model/text/yaml.ts';

/** Replaces a file that cannot be parsed in a support archive, since the secrets in it cannot be located. */
export const unparsablePlaceholder = `${masked} (left out: it could not be parsed)`;

/** The spec keys whose content is free-form: Helm values and configuration overrides. */
const freeFormKeys: readonly string[] = ['values', 'merge', 'settings'];
/** The key under which a draft (the wizard's unfinished spec) stores YAML that the user typed. */
const draftExtraYamlKey = 'more';

const secretKey = /pass|pwd|secret|token|key|auth|credential/i;
/** Plain words, paths and short values, which are not masked in logs: hiding every `systemd` or `/var/lib` would ruin them. */
const harmlessValue = /^([A-Za-z]+|\/[\w./-]*|.{0,5})$/;

/**
 * Redacts the free-form parts of specs, drafts and requests by their structure: chart values, `merge`, and the draft's
 * additional YAML. Keys, booleans and the names of secrets are kept; comments are dropped.
 */
export class Redactor {
  /** Redacted values that may be secrets. A journal or a log may quote them. */
  readonly values = new Set<string>();

  spec(text: string): string {
    const document = text.length > limits.specCharacters ? undefined : tryParseYaml(specYaml(text));
    const redacted = this.#redactFreeForm(document);
    // a misspelt or unknown key may have a secret below it
    return clusterSpec.safeParse(document).success ? yaml(redacted) : unparsablePlaceholder;
  }

  draft(text: string): string {
    const { data } = draftFile.safeParse(tryParseJson(text));
    if (data === undefined) return unparsablePlaceholder;
    return this.#redactJson(data, draftExtraYamlKey, (extra) => this.#redactExtraYaml(extra));
  }

  /** Redacts a run's request, which is stored as `order.json`. */
  request(text: string): string {
    const request = tryParseJson(text);
    return isMapping(request) ? this.#redactJson(request, 'spec', (spec) => this.spec(spec)) : unparsablePlaceholder;
  }

  /** Formats JSON, redacting the YAML texts stored under `key`. */
  #redactJson(content: object, key: string, redactYaml: (yaml: string) => string): string {
    const replace = (name: string, value: unknown): unknown =>
      name === key && typeof value === 'string' ? redactYaml(value) : value;
    return `${JSON.stringify(this.#redactFreeForm(content), replace, 2)}\n`;
  }

  /** The draft's additional YAML may be incomplete, so its keys cannot be trusted and every value is redacted. */
  #redactExtraYaml(text: string): string {
    if (text.trim() === '') return '';
    const document = tryParseYaml(text);
    return isMapping(document) ? yaml(this.#redactAll(document, '')) : unparsablePlaceholder;
  }

  #redactFreeForm(value: unknown): unknown {
    if (Array.isArray(value)) return value.map((item) => this.#redactFreeForm(item));
    if (!isMapping(value)) return value;
    return mapValues(value, (key, child) =>
      freeFormKeys.includes(key) ? this.#redactAll(child, '') : this.#redactFreeForm(child),
    );
  }

  /** @param keyPath the keys above the value; for a `value`, the `name` beside it, as in a list of environment variables */
  #redactAll(value: unknown, keyPath: string): unknown {
    if (Array.isArray(value)) return value.map((item) => this.#redactAll(item, keyPath));
    if (secretName.safeParse(referencedSecret(value)).success) return value;
    if (isMapping(value)) {
      const name = typeof value['name'] === 'string' ? value['name'] : '';
      return mapValues(value, (key, child) => this.#redactAll(child, `${keyPath} ${key === 'value' ? name : key}`));
    }
    if (value === null || value === '' || typeof value === 'boolean') return value;
    const text = typeof value === 'string' ? value : JSON.stringify(value);
    if (secretKey.test(keyPath) || (typeof value === 'string' && !harmlessValue.test(text))) this.values.add(text);
    return masked;
  }
}

const mapValues = (map: Readonly<Record<string, unknown>>, transform: (key: string, value: unknown) => unknown): object =>
  Object.fromEntries(Object.entries(map).map(([key, value]) => [key, transform(key, value)]));
