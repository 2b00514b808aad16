import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { etcdUnmet, etcdMembers } from './etcd.ts';
import { nodesNotReady, nodesOf } from './nodes-ready.ts';
import { podsNotReady } from './pods-ready.ts';

const member = (n: number, health = true) => ({ endpoint: `https://10.0.0.${n}:2379`, health, took: '4ms' });
const etcdAnswer = (...members: object[]) => JSON.stringify(members);

describe('etcd', () => {
  test('a quorum of healthy members has no fault, also if a warning is printed before the answer', () => {
    expect(etcdUnmet(`a warning\n${etcdAnswer(member(1), member(2), member(3))}\n`, 3)).toEqual([]);
  });

  test('an unhealthy member is named', () => {
    expect(etcdUnmet(etcdAnswer(member(1), member(2, false), member(3)), 3)).toEqual(['https://10.0.0.2:2379']);
  });

  test('a missing or additional member is reported', () => {
    expect(etcdUnmet(etcdAnswer(member(1), member(2)), 3)).toEqual(['etcd-members: 2/3']);
    expect(etcdUnmet(etcdAnswer(member(1), member(2), member(3), member(4)), 3)).toEqual(['etcd-members: 4/3']);
  });

  test('no answer, or an unreadable one, is reported', () => {
    for (const answer of ['', 'Error: deadline exceeded', '[', '{}', '[{"endpoint":"x\\u001b[2J","health":true}]'])
      expect(etcdUnmet(answer, 3)).toEqual(['etcd-silent: ']);
  });
});

describe('nodes', () => {
  test('missing nodes and nodes that are not Ready are reported in the given order', () => {
    expect(nodesNotReady('m1 True\nm2 False\nm4 Unknown\n', ['m3', 'm2', 'm1'])).toEqual(['m3', 'm2']);
    expect(nodesNotReady('m1 True\nm2 True\n', ['m1', 'm2'])).toEqual([]);
  });

  test('a node without a Ready condition is not Ready', () => {
    expect(nodesOf('m1 \n')).toEqual([{ name: 'm1', ready: false }]);
  });

  test('a similar name is a different node', () => {
    expect(nodesNotReady(' m1 True\nm1x True\nM1 True', ['m1'])).toEqual(['m1']);
  });
});

describe('pods', () => {
  test('a completed pod is ignored; one that has not started is not', () => {
    expect(podsNotReady('coredns-1 Running True\njob-1 Succeeded False\nproxy-1 Pending \n')).toEqual(['proxy-1']);
  });

  test('pods on offline nodes are ignored', () => {
    const answer = 'proxy-1 Running True m1\nproxy-2 Running False m2\ncoredns-1 Pending  \ncoredns-2 Running False m22\n';
    expect(podsNotReady(answer)).toEqual(['proxy-2', 'coredns-1', 'coredns-2']);
    expect(podsNotReady(answer, ['m2'])).toEqual(['coredns-1', 'coredns-2']);
  });

  test('having no pods at all is reported', () => {
    expect(podsNotReady('\n')).toEqual(['no-pods: ']);
  });

  test('of many pods the first are named, with the number of the others', () => {
    const many = Array.from({ length: 3000 }, (_, i) => `p-${i} Pending False`).join('\n');
    const unmet = podsNotReady(many);
    expect(unmet.slice(0, 2)).toEqual(['p-0', 'p-1']);
    expect(unmet.at(-1)).toBe('more: 2980');
  });
});

describe('any answer of a host', () => {
  const pieces = ['True', 'Running', 'm1', ' ', '\n', '\r', '\u001b[31m', '[', '{"endpoint":', ':true}', ']', '\u202e', '\0'];
  const hostile = fc.oneof(
    fc.string({ unit: 'binary', maxLength: 300 }),
    fc.array(fc.constantFrom(...pieces), { maxLength: 60 }).map((all) => all.join('')),
    fc.json().map((json) => `[${json}]`),
  );
  const unmetIn = (answer: string) => [...etcdUnmet(answer, 3), ...nodesNotReady(answer, ['m1']), ...podsNotReady(answer)];

  test('is handled without an exception, and reported in short printable text', () => {
    fc.assert(
      fc.property(hostile, (answer) => {
        const names = [...nodesOf(answer).map((node) => node.name), ...(etcdMembers(answer) ?? []).map((m) => m.endpoint)];
        for (const text of [...unmetIn(answer), ...names]) expect(text).toMatch(/^[\w .:/[\]+-]{1,300}$/);
      }),
      { numRuns: 300 },
    );
  });

  test.each([
    ['a deep document', '['.repeat(200_000)],
    ['one long word', 'x'.repeat(1_000_000)],
    ['one long row of spaces', ' '.repeat(1_000_000)],
    ['a flood of pods', 'a Pending False\n'.repeat(100_000)],
    ['a flood of members', `[${Array(50_000).fill('{"endpoint":"https://a:1","health":false}').join()}]`],
  ])('%s is described in a few words', (_, answer) => {
    expect(unmetIn(answer).length).toBeLessThan(70);
  });
});
