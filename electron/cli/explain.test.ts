import { describe, expect, test } from 'vitest';
import { explain, type Problem, problem, type ProblemCode, problemCodes } from '../../shared/problems/problem.ts';
import type { Language } from '../../shared/model/language.ts';
import { problemSamples } from '../../shared/problems/samples.ts';
import { formatProblem } from './explain.ts';

const listSamples = (code: ProblemCode): Problem[] => problemSamples[code].map((params) => ({ code, params }));
const everyCode = problemCodes.map((code) => [code] as const);
/** Text that appears if a template gets wrong parameters. */
const templateErrors = /undefined|null|NaN|\[object|function|=>/;
const chinese = /\p{Script=Han}/u;

const collectTexts = (p: Problem, language: Language): string[] => {
  const { what, found, expected, remedies } = explain(p, language);
  return [what, found, expected, ...remedies];
};

describe('every kind of problem', () => {
  test.each(everyCode)('%s says in both languages what happened, what was found and expected, and what to do', (code) => {
    const samples = listSamples(code);
    expect(samples.length).toBeGreaterThan(0);
    for (const sample of samples)
      for (const language of ['en', 'zh'] as const) {
        const texts = collectTexts(sample, language);
        expect(texts.length, 'at least one remedy').toBeGreaterThan(3);
        for (const text of texts) {
          expect(text.trim()).toBe(text);
          expect(text).not.toBe('');
          expect(text).not.toMatch(templateErrors);
          expect(text).not.toContain('\n');
        }
      }
  });

  test.each(everyCode)('%s has Chinese text only in Chinese', (code) => {
    for (const sample of listSamples(code)) {
      expect(explain(sample, 'zh').what).toMatch(chinese);
      expect(explain(sample, 'zh').remedies.join()).toMatch(chinese);
      expect(collectTexts(sample, 'en').join()).not.toMatch(chinese);
    }
  });

  test.each(everyCode)('%s mentions the same numbers, addresses and paths in both languages', (code) => {
    // the values that a person would search for: parameters that are neither translated nor from a fixed list
    const searchable = /^(\/|\d+\.\d+\.\d+\.\d+|sha256:|SHA256:)/;
    for (const sample of listSamples(code))
      for (const value of Object.values(sample.params).flat().map(String)) {
        if (!searchable.test(value)) continue;
        expect(collectTexts(sample, 'zh').join('\n').includes(value), value).toBe(
          collectTexts(sample, 'en').join('\n').includes(value),
        );
      }
  });
});

describe('a formatted problem', () => {
  const full = problem('check.cpus', { found: 1, expected: 2 }, { host: 'm1', evidence: ['processor: 0'] });

  test("starts with the host and the code, and ends with the host's output", () => {
    expect(formatProblem(full, 'en')).toEqual([
      'm1: Not enough CPUs for a master  [check.cpus]',
      '    found: 1',
      '    expected: 2 or more (kubeadm requires it)',
      '    fix: Add CPUs to the machine',
      '    output: processor: 0',
    ]);
    expect(formatProblem(full, 'zh')[0]).toBe('m1: master 的处理器不足  [check.cpus]');
  });

  test("shows the known cause first, and only the tail of the host's output", () => {
    const evidence = [
      'modprobe: FATAL: Module vxlan not found in directory /lib/modules/6.1.0-9',
      ...Array<string>(30).fill('noise'),
    ];
    const lines = formatProblem(
      problem('command.failed', { command: 'kubeadm join', status: 1 }, { host: 'w1', evidence }),
      'en',
    );
    expect(lines.slice(0, 7)).toEqual([
      'w1: A command failed: kubeadm join  [command.failed]',
      '    cause: The running kernel has no module vxlan',
      `    Linux log: ${evidence[0] ?? ''}`,
      '    fix: If the kernel was updated, restart the host: the modules for 6.1.0-9 have been removed',
      '    fix: Otherwise install the extra modules of the kernel (`kernel-modules-extra`, `linux-modules-extra`)',
      '    on the host: uname -r',
      '    on the host: ls /lib/modules',
    ]);
    expect(lines.filter((line) => line.endsWith('noise'))).toHaveLength(20);
  });

  test('quotes only the message and the error of an etcd log line', () => {
    const evidence = ['{"level":"fatal","caller":"etcd.go:204","msg":"failed to open WAL","error":"wal: file not found"}'];
    const lines = formatProblem(problem('command.failed', { command: 'etcd', status: 1 }, { evidence }), 'en');
    expect(lines.filter((line) => line.includes('wal:'))).toEqual([
      '    etcd log: failed to open WAL: wal: file not found',
      '    output: failed to open WAL: wal: file not found',
    ]);
  });

  test.each(['en', 'zh'] as const)('takes one line for an unencrypted vault, with the remedy, in %s', (language) => {
    expect(formatProblem(problem('vault.plain', { workspace: '/srv/prod' }), language)).toEqual([
      expect.stringContaining('barque vault protect -w /srv/prod  [vault.plain]'),
    ]);
  });

  test('omits the host if the problem has none', () => {
    expect(formatProblem({ ...full, host: undefined }, 'en')[0]).toBe('Not enough CPUs for a master  [check.cpus]');
  });
});
