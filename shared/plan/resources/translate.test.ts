import { expect, test } from 'vitest';
import { explain, problem } from '../../problems/problem.ts';
import { kinds } from './kind-of.ts';
import { translateProperty, translateDifference, translateResourceName } from './translate.ts';

test.each([
  ['file /etc/hosts', 'file /etc/hosts', '文件 /etc/hosts'],
  ['binary /opt/barque/bin/helm', 'binary /opt/barque/bin/helm', '程序 /opt/barque/bin/helm'],
  ['images (10)', 'images (10)', '镜像（10 个）'],
  [
    'static pods kube-apiserver, kube-scheduler',
    'static pods kube-apiserver, kube-scheduler',
    '静态 Pod kube-apiserver, kube-scheduler',
  ],
  ['swap-off', 'swap', '交换空间'],
  ['toString x', 'toString x', 'toString x'],
  ['', '', ''],
])('translates the resource name %j into English and Chinese', (name, en, zh) => {
  expect([translateResourceName(name, 'en'), translateResourceName(name, 'zh')]).toEqual([en, zh]);
});

test('translates known file types, and shows other properties as "name: value"', () => {
  expect(translateProperty('type', 'missing', 'zh')).toBe('不存在');
  expect(translateProperty('type', 'file', 'en')).toBe('a file');
  expect(translateProperty('type', 'socket', 'en')).toBe('type: socket');
  expect(translateProperty('mode', '0644', 'zh')).toBe('权限：0644');
});

test.each([
  ['type: missing -> file', 'nothing → a file', '不存在 → 文件'],
  ['mode: 0644 -> 0600', 'mode: 0644 → 0600', '权限：0644 → 0600'],
  ['block: missing -> 5 lines', 'block: missing → 5 lines', '内容：无 → 5 行'],
  ['block: 6 lines, 1 differ -> 6 lines', 'block: 6 lines, 1 differ → 6 lines', '内容：6 行，其中 1 行不同 → 6 行'],
  ['value: no such setting -> 1', 'value: no such setting → 1', '值：无此参数 → 1'],
  ['toString: constructor -> __proto__', 'toString: constructor → __proto__', 'toString：constructor → __proto__'],
])('translates the difference %j', (line, en, zh) => {
  expect([translateDifference(line, 'en'), translateDifference(line, 'zh')]).toEqual([en, zh]);
});

test.each(['+mode: 1 -> 2', '-state: a -> b', ' done: no -> yes', '@@ line 1 @@', '(secret content differs)', ''])(
  'leaves the unified diff line %j unchanged',
  (line) => {
    expect(translateDifference(line, 'zh')).toBe(line);
  },
);

test('resource problems, including a full disk, show the translated resource name', () => {
  for (const code of ['resource.disk-full', 'resource.failed', 'resource.not-in-place'] as const) {
    const failure = problem(code, { resource: 'binary /opt/barque/bin/helm', aspect: 'type', found: 'missing', wanted: 'file' });
    const { what, found } = explain(failure, 'zh');
    expect(`${what} ${found}`).toContain('程序 /opt/barque/bin/helm');
  }
});

test('a term has the same translation in all resource kinds', () => {
  const translations = new Map<string, string>();
  for (const { chineseTerms = {} } of Object.values(kinds))
    for (const [word, text] of Object.entries(chineseTerms)) {
      expect([word, translations.get(word) ?? text]).toEqual([word, text]);
      translations.set(word, text);
    }
});
