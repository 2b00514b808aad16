import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readmeCommands } from './readme-commands.ts';

const read = (name: string) => readFileSync(new URL(`../../../../${name}`, import.meta.url), 'utf8');
const { online, onSite, verify } = readmeCommands(read('README.md'));
const commands = [...online, ...onSite, ...verify].map((line) => line.replace(/\s+#.*/, ''));

test("the README's deployment guide builds, applies and verifies with the default version", () => {
  expect(commands.map((line) => line.split(' ')[1])).toEqual(expect.arrayContaining(['bundle', 'apply', 'verify']));
  expect(commands.join('\n')).not.toContain('--kubernetes');
});

test('the Chinese README has the same commands', () => {
  const chinese = read('README.zh-CN.md');
  expect(commands.filter((line) => !chinese.includes(line))).toEqual([]);
});
