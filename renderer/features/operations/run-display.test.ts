import { expect, test } from 'vitest';
import { inferOperation, type NamedRun, nextPage, runResultDisplay } from './run-display.ts';

const nodes = ['w1'];

test.each<[NamedRun, string]>([
  [{ operation: 'deploy' }, 'hand-over'],
  [{ operation: 'deploy', variant: 'add-nodes', nodes }, 'node-status'],
  [{ operation: 'deploy', variant: 'replace', nodes }, 'overview'],
  [{ operation: 'deploy', variant: 'change' }, 'overview'],
  [{ operation: 'leave', nodes }, 'node-status'],
  [{ operation: 'leave', variant: 'replace', nodes }, 'confirm'],
  [{ operation: 'reset' }, 'backups'],
  [{ operation: 'reset', variant: 'clean', nodes }, 'confirm'],
  [{ operation: 'back-up' }, 'backups'],
  [{ operation: 'renew', nodes }, 'certificates'],
  [{ operation: 'reboot' }, 'overview'],
])('after the successful run %j, the UI links to the page %s', (run, page) => {
  expect(nextPage(run)).toBe(page);
});

test('the note that a node stays cordoned is shown after a drain, but not after an uncordon', () => {
  expect(runResultDisplay({ operation: 'node-maintenance', variant: 'drain' }).note?.en).toContain('cordoned');
  expect(runResultDisplay({ operation: 'node-maintenance', variant: 'uncordon' }).note).toBeUndefined();
});

test('if a run did not record its operation, it is inferred from the first step and defaults to a deployment', () => {
  expect(['renew', 'renew-kubelet', 'prepare', undefined].map(inferOperation)).toEqual(['renew', 'renew', 'deploy', 'deploy']);
});
