import type { DocumentFormat, TextFormat } from './format.ts';
import { isMap, asList, asString, getIn } from './yaml.ts';

// Files that people confuse with a list of nodes. They are rejected by kind, with advice (problems/file-kinds.ts).

const has = (document: unknown, ...keys: readonly string[]): boolean => keys.every((key) => getIn(document, key) !== undefined);

export const barque: DocumentFormat = {
  kind: 'barque',
  recognises: (document) => (asString(getIn(document, 'apiVersion')) ?? '').startsWith('barque/'),
};

export const kubeconfig: DocumentFormat = { kind: 'kubeconfig', recognises: (document) => has(document, 'clusters', 'contexts') };

export const kubernetes: DocumentFormat = { kind: 'kubernetes', recognises: (document) => has(document, 'apiVersion', 'kind') };

export const playbook: DocumentFormat = {
  kind: 'playbook',
  recognises: (document) =>
    asList(document).some((play) => ['tasks', 'roles', 'import_playbook', 'gather_facts'].some((key) => has(play, key))),
};

export const otherDocument: DocumentFormat = { kind: 'document', recognises: () => true };

export const vault: TextFormat = { kind: 'vault', recognises: (text) => /^\s*\$ANSIBLE_VAULT;/.test(text) };

export const privateKey: TextFormat = { kind: 'private-key', recognises: (text) => /^\s*-----BEGIN [A-Z ]+-----/m.test(text) };

/** Templates of Jinja, Go or Terraform. */
export const template: TextFormat = { kind: 'template', recognises: (text) => /^\s*(\{%|%\{|\{\{|\$\{|\$\()/m.test(text) };

/** Whether a document that cannot be parsed is a template. */
export const isTemplate = (text: string): boolean => /\{\{|\{%|%\{/.test(text);
/** Whether a document is a map or a list of maps; plain text may be a table. */
export const isStructured = (document: unknown): boolean =>
  isMap(document) || (Array.isArray(document) && document.some((one) => typeof one === 'object'));
/** Whether a document has maps or lists within others. */
export const isNested = (document: unknown): boolean =>
  typeof document === 'object' &&
  document !== null &&
  Object.values(document).some((one) => typeof one === 'object' && one !== null);
