import { describe, expect, test } from 'vitest';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { buildTestSpec } from '../../../test/fixtures/site.ts';
import { createToken, deleteToken, joinCommand, listTokens, mastersOnly, parseTokens } from './bootstrap-tokens.ts';
import type { Fleet } from '../hosts/fleet.ts';
import { MemoryNode } from '../resources/memory-node.fixture.ts';

const { signal } = new AbortController();
const secret = 'abcdef.0123456789abcdef';
type Answer = ReturnType<MemoryNode['run']>;

/** Creates masters that return fixed results and record their commands. */
function fakeFleet(...answers: ((argv: readonly string[]) => Answer)[]): Fleet & { commands: (readonly string[])[] } {
  const commands: (readonly string[])[] = [];
  const nodes = answers.map((answer, i) => {
    const node = new MemoryNode();
    node.run = (argv) => {
      commands.push(argv);
      return answer(argv);
    };
    return [`m${i + 1}`, node] as const;
  });
  return { nodes: new Map(nodes), unreachable: [], reconnect: () => Promise.resolve(), close: () => Promise.resolve(), commands };
}
const prints = (output: string) => () => ({ status: 0, output });
const fails = () => ({ status: 1, errors: 'The connection to the server was refused' });
const base64 = (text: string) => Buffer.from(text).toString('base64');
const line = (...fields: string[]) => `${fields.map(base64).join('\t')}\n`;

describe('createToken', () => {
  test('runs kubeadm on a master with the given TTL, and passes no secret as an argument', async () => {
    const fleet = fakeFleet(prints(`${secret}\n`));
    expect(await createToken(fleet, 1440, signal)).toBe(secret);
    expect(fleet.commands.flat()).toContain('1440m0s');
    expect(fleet.commands.flat().join(' ')).not.toContain(secret);
  });

  test('tries the next master if one fails or prints no token', async () => {
    expect(await createToken(fakeFleet(fails, prints('W1122 something else'), prints(secret)), 60, signal)).toBe(secret);
  });

  test("reports each master's error and the unreachable masters if none succeeds", async () => {
    const unreachable = problem('token.failed', { verb: 'create' }, { host: 'm9' });
    const error: unknown = await createToken({ ...fakeFleet(fails, fails), unreachable: [unreachable] }, 60, signal).catch(
      (e: unknown) => e,
    );
    if (!(error instanceof ProblemError)) throw new Error('expected a ProblemError');
    expect(error.problems.map((p) => p.host)).toEqual(['m9', 'm1', 'm2']);
    expect(error.problems[1]?.evidence).toEqual(['The connection to the server was refused']);
  });
});

describe('listTokens', () => {
  const expires = '2026-03-01T08:00:00Z';

  test('lists tokens without querying their secrets', async () => {
    const fleet = fakeFleet(prints(line('abcdef', expires, 'barque join-command')));
    expect(await listTokens(fleet, signal)).toEqual([
      { id: 'abcdef', expires: '2026-03-01T08:00:00.000Z', description: 'barque join-command' },
    ]);
    expect(fleet.commands.flat().join(' ')).not.toContain('token-secret');
  });

  test('handles an empty list, a token that never expires, and control characters in a description', () => {
    expect(parseTokens('')).toEqual([]);
    expect(parseTokens(line('abcdef', '', ''))).toEqual([{ id: 'abcdef', expires: undefined, description: '' }]);
    expect(parseTokens(line('abcdef', 'soon', '\x1b[31mred\x1b[0m'))).toEqual([
      { id: 'abcdef', expires: undefined, description: 'red' },
    ]);
    expect(parseTokens(`${line('NOT AN ID', expires, '')}garbage\n`)).toEqual([]);
  });
});

describe('deleteToken', () => {
  test('deletes a token by its id, and rejects an unknown id', async () => {
    const fleet = fakeFleet((argv) => ({ status: 0, output: argv.includes('get') ? line('abcdef', '', '') : 'deleted' }));
    await deleteToken(fleet, 'abcdef', signal);
    expect(fleet.commands.at(-1)).toContain('abcdef');
    await expect(deleteToken(fleet, 'zzzzzz', signal)).rejects.toThrow(ProblemError);
    expect(fleet.commands.at(-1)).not.toContain('zzzzzz');
  });
});

test("joinCommand matches the command in Kubernetes' documentation", () => {
  expect(joinCommand(buildTestSpec(), secret, 'sha256:00ff')).toBe(
    `kubeadm join 10.0.0.5:6443 --token ${secret} --discovery-token-ca-cert-hash sha256:00ff`,
  );
});

test('mastersOnly removes the workers from a spec', () => {
  expect(mastersOnly(buildTestSpec({ masters: 3, workers: 2 })).nodes.map((n) => n.name)).toEqual(['m1', 'm2', 'm3']);
});
