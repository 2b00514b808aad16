import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { isPublishedScript } from '../../../../shared/operations/planner/publish-ca.ts';

const requestedAt = '20260201-000000';
// longer than a line of base64, and a multiple of three bytes, so that a bundle's encoding begins with that of its first CA
const [ca, frontProxy, old] = ['a'.repeat(89) + '\n', 'front proxy\n', 'old\n'];
const clusterInfo = (pem: string, annotation = ''): string =>
  `${annotation} clusters:\n- cluster:\n    certificate-authority-data: ${Buffer.from(pem).toString('base64')}\n  name: ""\n`;

test.each<[string, info: string | undefined, trusted: string | undefined, isPublished: boolean]>([
  ['both ConfigMaps have the current CAs', clusterInfo(ca), ca + frontProxy, true],
  ['the cluster has no cluster-info', '', ca + frontProxy, true],
  ['this run has published them', clusterInfo(ca, requestedAt), undefined, true],
  ['cluster-info has an old CA', clusterInfo(old, '20250101-000000'), ca + frontProxy, false],
  ['cluster-info also has an old CA', clusterInfo(ca + old), ca + frontProxy, false],
  ['aggregated APIs also trust an old client CA', clusterInfo(ca), old + ca + frontProxy, false],
  ['aggregated APIs also trust an old front proxy CA', clusterInfo(ca), ca + frontProxy + old, false],
  ['the API is down', undefined, undefined, false],
])('the check for published CAs, in a real shell: %s', (_, info, trusted, isPublished) => {
  const directory = mkdtempSync(join(tmpdir(), 'barque-published-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const files = { 'ca.crt': ca, 'front-proxy-ca.crt': frontProxy, 'kube-public': info, 'kube-system': trusted };
  for (const [name, text] of Object.entries(files)) if (text !== undefined) writeFileSync(join(directory, name), text);
  // prints the file that is named after the namespace
  const kubectl = ['sh', '-c', 'cat "$0/$2"', directory];
  expect(spawnSync('sh', ['-c', isPublishedScript, requestedAt, directory, ...kubectl]).status === 0).toBe(isPublished);
});
