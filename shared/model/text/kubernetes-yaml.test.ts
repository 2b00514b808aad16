import { expect, test } from 'vitest';
import { parseKubernetesObjects } from './kubernetes-yaml.ts';
import { yaml } from './yaml.ts';

const object = 'apiVersion: v1\nkind: Pod\nmetadata: { name: p }\n';

test.each([
  ['0755', 493],
  ['0o17', 15],
  ['0x1F', 31],
  ['-0b101', -5],
  ['1_000', 1000],
  ['0', 0],
  ['yes', true],
  ['off', false],
  ['12:30', '12:30'],
  ['08', 8],
  ['"0755"', '0755'],
  ['1e3', 1000],
  ['2026-01-01', '2026-01-01'],
  ['~', null],
])('parses the scalar %s as kubectl does, and round-trips it', (text, value) => {
  const [read] = parseKubernetesObjects(`${object}value: ${text}\n`);
  expect(read?.['value']).toBe(value);
  expect(parseKubernetesObjects(yaml(read ?? {}))).toEqual([read]);
});

test('skips empty documents, and rejects a document that is not a Kubernetes object', () => {
  expect(parseKubernetesObjects(`---\n# nothing\n---\n${object}---\n`)).toHaveLength(1);
  expect(() => parseKubernetesObjects('a: 1')).toThrow();
});

test('expands a List into its items, and resolves YAML merge keys', () => {
  const listed = 'apiVersion: v1\nkind: List\nitems:\n- { apiVersion: v1, kind: A, metadata: { name: a } }\n';
  expect(parseKubernetesObjects(listed).map(({ kind }) => kind)).toEqual(['A']);
  expect(parseKubernetesObjects(`${object}one: &one { a: 1 }\ntwo: { <<: *one, b: 2 }\n`)[0]?.['two']).toEqual({ a: 1, b: 2 });
});

test('rejects aliases that expand to a huge document', () => {
  const levels = Array.from({ length: 9 }, (_, i) => `a${i + 1}: &a${i + 1} [${Array(9).fill(`*a${i}`).join()}]\n`).join('');
  expect(() => parseKubernetesObjects(`${object}a0: &a0 [x]\n${levels}`)).toThrow('alias');
});
