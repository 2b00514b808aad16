import { expect, test } from 'vitest';
import { localCommandLine, quotedForLocalShell } from './shell-quoting.ts';

test.each([
  [String.raw`C:\客户 现场\prod.barque`, String.raw`"C:\客户 现场\prod.barque"`],
  [String.raw`C:\Users\O'Brien\a!b`, String.raw`"C:\Users\O'Brien\a!b"`],
  [String.raw`\\nas\c$\prod.barque`, String.raw`"\\nas\c$\prod.barque"`],
  [String.raw`..\a&b`, String.raw`"..\a&b"`],
  ['C:/a!b', '"C:/a!b"'],
  ['D:\\a b\\', '"D:\\a b\\\\"'],
  ['my site.barque', '"my site.barque"'],
  ['@site', '"@site"'],
  ['', '""'],
])('%s gets double quotes, the only kind that cmd.exe has', (word, expected) => {
  expect(quotedForLocalShell(word)).toBe(expected);
});

test.each(['/srv/$HOME', '/srv/`id`', '/srv/a!b', '/srv/a"b', '/srv/a\\'])(
  '%s gets single quotes, so that sh does not expand it',
  (word) => {
    expect(quotedForLocalShell(word)).toBe(`'${word}'`);
  },
);

test('flags, lists, step ids and Chinese names need no quotes', () => {
  const argv = ['barque', '-w', '/srv/集群.barque', '--arch', 'amd64,arm64', '--skip', 'upgrade-etcd/m1@1.35.2'];
  expect(localCommandLine(argv)).toBe(argv.join(' '));
});
