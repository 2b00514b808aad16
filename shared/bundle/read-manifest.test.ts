import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { because } from '../problems/file-faults.ts';
import { ManifestError } from '../model/text/yaml-documents.ts';
import { yaml } from '../model/text/yaml.ts';
import { readManifest, readRendered } from './read-manifest.ts';

const head = 'apiVersion: v1\nkind: ConfigMap\n';
const map = `${head}metadata:\n  name: a\n`;
const a = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' } };
const pod = 'apiVersion: v1\nkind: Pod\nmetadata: { name: p }\nspec:\n  containers:\n    - name: c\n';

// The values are those that `kubectl annotate --local -o json` prints.
test.each<[string, string, readonly object[]]>([
  ['keys without values', `${map}  namespace:\n  annotations:\n`, [a]],
  [
    'an annotation without a value',
    `${map}  annotations:\n    x:\n`,
    [{ ...a, metadata: { name: 'a', annotations: { x: '' } } }],
  ],
  ['a typed list', `apiVersion: v1\nkind: ConfigMapList\nitems: [${JSON.stringify(a)}]\n---\n${map}`, [a, a]],
  ['a typed list as the API writes it', 'apiVersion: v1\nkind: ConfigMapList\nitems:\n- metadata: { name: a }\n', [a]],
  ['a list without items', `apiVersion: v1\nkind: List\nitems:\n---\n${map}`, [a]],
  ['a kind that only ends in List', map.replace('ConfigMap', 'AllowList'), [{ ...a, kind: 'AllowList' }]],
  ['a key given twice', `${map}data: { k: one }\ndata: { k: two }\n`, [{ ...a, data: { k: 'two' } }]],
  ['brackets and quotes at any indentation', `${map}x:\n  l: [\n1,\n  ]\n  s: "a\nb"\n`, [{ ...a, x: { l: [1], s: 'a b' } }]],
  ['joined files of Windows', `\uFEFF${map}---\n\uFEFF${map}`.replaceAll('\n', '\r\n'), [a, a]],
  ['comments at separators', `${map}--- # one\n${map}---#two\n${map}---`, [a, a, a]],
  ['a text that ends a document', `${map}x: |\n  ---\n  b\n---\n${map}`, [{ ...a, x: '---\nb\n' }, a]],
  ['a JSON stream', `${JSON.stringify(a, null, '\t')}\n${JSON.stringify(a)}\n`, [a, a]],
  ['tags', `${map}x: [!own b, !!timestamp 2026-01-01, =]\n`, [{ ...a, x: ['b', '2026-01-01', '='] }]],
  ['many aliases', `${map}k: &k v\nx: [${Array(500).fill('*k').join()}]\n`, [{ ...a, k: 'v', x: Array(500).fill('v') }]],
])('reads %s as kubectl does', (_, text, objects) => {
  expect(readManifest(text)).toStrictEqual(objects);
});

test.each([
  ['nothing', '# nothing\n'],
  ['values', 'replicas: 2\nmetadata: { team: a }\n'],
  ['a kubeconfig', 'apiVersion: v1\nkind: Config\nclusters: []\n'],
])('a file with %s has no objects', (_, text) => {
  expect(readManifest(text)).toEqual([]);
});

function faultOf(text: string): ManifestError {
  try {
    readManifest(text);
  } catch (error) {
    if (error instanceof ManifestError) return error;
    throw error;
  }
  return expect.unreachable('it was read');
}

describe('a fault is named with its line', () => {
  test.each<[string, number, string]>([
    [`${map}   namespace: b\n`, 5, 'bad indentation of a mapping entry'],
    [`${map}---\n# two\n${map}\tx: 1\n`, 11, 'tab characters must not be used in indentation'],
    [`${map}---\n${head}metadata:\n  namespace: b\n`, 8, 'it lacks metadata.name'],
    [`${map}---\nkind: Secret\n`, 6, 'it lacks apiVersion'],
    [`${map}---\nsome words\n`, 6, 'it is not a Kubernetes object'],
    [`[${JSON.stringify(a)}]`, 1, 'it is not a Kubernetes object'],
    [`${map}  labels:\n    a: b\n    version: 1.0\n`, 7, 'metadata.labels.version must be quoted'],
    [`apiVersion: v1\nkind: List\nitems:\n- ${JSON.stringify(a)}\n- apiVersion: v1\n  kind: A\n`, 5, 'it lacks metadata'],
    [`${pod}      image: a\n      args:\n        - --port\n        - 80\n`, 10, 'spec.containers[0].args[1] must be quoted'],
    [`${pod}      imag: a\n`, 6, 'it lacks spec.containers[0].image'],
    [`${map}x: "open\ny: 1\nz: 2\n`, 5, 'a quote or a bracket is not closed'],
    [`${map}x: &x [*x]\n`, 1, 'its aliases expand to too much data'],
    [`\`\`\`yaml\n${map}\`\`\`\n`, 1, 'a code fence of Markdown'],
    [`${head}metadata:\n\u00A0\u00A0name: a\n`, 4, 'a no-break or full-width space'],
    [`${pod}      image: {{ .Values.image }}\n`, 7, 'a template that was not rendered'],
  ])('%j', (text, line, reason) => {
    expect(faultOf(text)).toMatchObject({ line, reason });
    expect(because(reason, 'zh')).toMatch(/\p{Script=Han}/u);
  });
});

test('a hook of a chart may have a generated name, an object of a manifest may not', () => {
  const hook = `${head}metadata: { generateName: a- }\n`;
  expect(readRendered(hook)).toMatchObject([{ metadata: { name: 'a-' } }]);
  expect(faultOf(hook).reason).toBe('it lacks metadata.name');
});

test('any texts in objects come back as they were written', () => {
  const text = fc.array(fc.constantFrom('a', '\n', '---', ' ', '#', '"', '[', '}', '{', ': ', '中')).map((all) => all.join(''));
  fc.assert(
    fc.property(fc.array(text, { minLength: 1, maxLength: 3 }), (texts) => {
      const objects = texts.map((one) => ({ ...a, data: { one } }));
      expect(readManifest(yaml(...objects))).toEqual(objects);
    }),
    { seed: 1, numRuns: 200 },
  );
});

test('a damaged manifest is read, or refused with one of its lines', () => {
  const whole = `${map}---\n${pod}      image: "a:1"\n      args: [a, { b: c }]\n`;
  const damage = fc.constantFrom('', '\n', '"', '[', ']', '{', '\t', ':', '*a', '&a ', '- ', '\n---\n', '\n...\n', '\0');
  fc.assert(
    fc.property(fc.nat(whole.length), fc.nat(5), damage, (at, cut, put) => {
      const text = `${whole.slice(0, at)}${put}${whole.slice(at + cut)}`;
      try {
        readManifest(text);
      } catch (error) {
        expect(error instanceof ManifestError && error.line >= 1 && error.line <= text.split('\n').length).toBe(true);
      }
    }),
    { seed: 1, numRuns: 500 },
  );
});
