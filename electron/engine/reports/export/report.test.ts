import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import PizZip from 'pizzip';
import { expect, onTestFinished, test } from 'vitest';
import { podNetwork } from '../../../../shared/plan/steps/health-checks.ts';
import { reportDrawing } from '../../../../shared/reports/html.ts';
import { events, healthy } from '../../../../shared/reports/report.fixture.ts';
import { reportText } from '../../../../shared/reports/report.ts';
import { buildTestRecord } from '../../../../test/fixtures/cluster.ts';
import { buildTestSpec } from '../../../../test/fixtures/site.ts';
import { saveRecord } from '../../workspace/record.ts';
import { createWorkspace } from '../../workspace/workspace.ts';
import { deliveryDocument } from '../documents/delivery.ts';
import { gatherReport } from './report.ts';
import { detailedRuns } from './report-runs.ts';

test('the documents of a dual-stack cluster have the IPv6 CIDRs and addresses of its record, which the spec leaves out', async () => {
  const dir = await mkdtemp(join(tmpdir(), 'barque-report-'));
  onTestFinished(() => rm(dir, { recursive: true }));
  const workspace = await createWorkspace(join(dir, 'demo.barque'), 'demo', { spec: '' });
  const ipv4 = buildTestSpec();
  const spec = { ...ipv4, network: { ...ipv4.network, dualStack: true } };
  const network = { ...spec.network, podSubnetV6: 'fd00:244::/56', serviceSubnetV6: 'fd00:96::/112' };
  const nodes = spec.nodes.map((node, i) => ({ ...node, nodeAddressV6: `fd00::${11 + i}` }));
  await saveRecord(workspace.dir, buildTestRecord({ ...spec, network, nodes }));

  const report = await gatherReport(workspace, spec, healthy, new AbortController().signal);
  const word = new PizZip(deliveryDocument(report, 'zh')).file('word/document.xml')?.asText();
  const cidrs = ['10.244.0.0/16, fd00:244::/56', '10.96.0.0/12, fd00:96::/112'];
  for (const document of [reportText(report, 'en'), word])
    for (const text of [...cidrs, '10.0.0.11, fd00::11']) expect(document).toContain(text);
  for (const text of [...cidrs, '>fd00::14<']) expect(reportDrawing(report, 'en')).toContain(text);
});

test('a long history is listed whole, with the steps of the latest runs and of the deployment', async () => {
  const dir = await mkdtemp(join(tmpdir(), 'barque-report-'));
  onTestFinished(() => rm(dir, { recursive: true }));
  const workspace = await createWorkspace(join(dir, 'demo.barque'), 'demo', { spec: '' });
  const ids = Array.from(
    { length: detailedRuns + 4 },
    (_, day) => `202601${String(day + 1).padStart(2, '0')}-080000-000-9f86d081`,
  );
  const deployment = events.map((event) => JSON.stringify(event)).join('\n');
  for (const [index, run] of ids.entries()) {
    const journal =
      index === 1
        ? deployment.replaceAll('"title":"prepare"', `"title":"${podNetwork.title}"`).replace('satisfied', 'changed')
        : deployment.replace('"title":"init"', '"title":"other"');
    await mkdir(dirname(workspace.journalOf(run)), { recursive: true });
    await writeFile(workspace.journalOf(run), `${journal.replace(/"run":"[^"]+"/, `"run":"${run}"`)}\n`);
  }

  const report = await gatherReport(workspace, buildTestSpec(), healthy, new AbortController().signal);
  expect(report.runs.map(({ run }) => run)).toEqual([ids[1], ...ids.slice(4)]);
  const word = new PizZip(deliveryDocument(report, 'en')).file('word/document.xml')?.asText();
  for (const document of [reportText(report, 'zh'), word]) for (const run of ids) expect(document).toContain(run);
});
