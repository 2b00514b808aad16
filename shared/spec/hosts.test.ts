import { expect, test } from 'vitest';
import { ProblemError } from '../problems/problem.ts';
import { parseSpecHosts } from './hosts.ts';

const access = { auth: { kind: 'agent' } };
const node = (name: string, address: string) => ({ name, address, roles: ['worker'] });

test('reads the hosts of an incomplete spec, and skips incomplete rows', () => {
  const typed = {
    access,
    nodes: [node('m1', '10.0.0.11'), node('m2', '10.0.'), node('M3', '10.0.0.13')],
    endpoint: { address: '10' },
  };
  const { nodes, endpoint } = parseSpecHosts(JSON.stringify(typed));
  expect(nodes.map(({ name }) => name)).toEqual(['m1']);
  expect(endpoint).toBeUndefined();
});

test('throws if there is no host to connect to', () => {
  for (const text of [
    '',
    '[',
    'nodes: 3',
    JSON.stringify({ access, nodes: [] }),
    JSON.stringify({ nodes: [node('m1', '10.0.0.11')] }),
  ])
    expect(() => parseSpecHosts(text)).toThrow(ProblemError);
});
