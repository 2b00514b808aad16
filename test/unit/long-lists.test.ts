import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';

/** Lists without a filter, and why they need none. */
const shortLists: Readonly<Record<string, string>> = {
  'renderer/shell/practice-faults.tsx': 'the faults of a few practice hosts',
  'renderer/shell/wizard-steps.tsx': 'the steps of the wizard',
  'renderer/features/console/health-answers.tsx': 'a line for each master',
  'renderer/features/console/overview.tsx': 'one line for each kind of next step',
  'renderer/features/renew/renew-dialog.tsx': 'one line for each kind of host',
  'renderer/features/cluster/certificate-expiry.tsx': 'three dates',
  'renderer/features/cluster/vault-panel.tsx': 'the unlock methods of one vault',
  'renderer/features/welcome/unusable-clusters.tsx': 'each needs attention',
  'renderer/features/nodes/selected-node.tsx': 'the problems of one row',
  'renderer/features/confirm/host-plan.tsx': 'the steps of one host',
  'renderer/features/run/cell-panel.tsx': 'the steps of one phase on one host',
  'renderer/features/handbook/chapter-list.tsx': 'the chapters of the handbook, and the sections of one',
  'renderer/features/run/run-timeline.tsx': 'the phases of a run',
  'renderer/features/run/run.tsx': 'the probes of a run: the API, DNS and twenty Services at most',
  'renderer/features/run/running-now.tsx': 'the steps that run concurrently',
  'renderer/features/build-bundle/download-settings.tsx': 'the parts of one line',
  'renderer/features/survey/newest-kubernetes.tsx': 'the reasons for one version',
  'renderer/components/trusted-keys.tsx': 'the trusted signers of bundles',
  'renderer/components/engine-lost.tsx': 'a few instructions',
  'renderer/components/markdown.tsx': 'a document, in which the browser searches',
  'renderer/components/known-cause.tsx': 'the remedies of one cause',
};

test('every list in the UI that can be long has a filter', async () => {
  const files = (await readdir('renderer', { recursive: true })).filter((name) => name.endsWith('.tsx'));
  const lists: string[] = [];
  for (const file of files) {
    const path = join('renderer', file);
    const text = await readFile(path, 'utf8');
    if (/<(?:tbody|ul|ol)\b/.test(text) && !text.includes('useLongList(')) lists.push(path);
  }
  expect(lists.sort()).toEqual(Object.keys(shortLists).sort());
});
