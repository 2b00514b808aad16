import PizZip from 'pizzip';
import { describe, expect, test } from 'vitest';
import { problem as problemOf, ProblemError } from '../../../../shared/problems/problem.ts';
import type { Report } from '../../../../shared/reports/report.ts';
import { reduce } from '../../../../shared/operations/run/reduce.ts';
import { initialRunState } from '../../../../shared/operations/run/state.ts';
import type { RunEvent } from '../../../../shared/operations/run/event.ts';
import { diffAgainstEmptyHosts, samplePlan } from '../../../../shared/reports/runbook/plan.fixture.ts';
import { changeRequestDocument } from './change-request.ts';
import { changeSheet, deliveryDocument } from './delivery.ts';
import { paragraph, wordPackage } from './word-package.ts';
import { wordTemplate } from './word-templates.ts';
import { listRunTests } from '../../../../shared/reports/records.ts';
import { healthy, report as sample } from '../../../../shared/reports/report.fixture.ts';
import { failedDrill } from '../../../../test/fixtures/drill.ts';

const events: RunEvent[] = [
  {
    at: 1_767_340_800_000,
    type: 'run-started',
    run: '20260102-080000',
    cluster: 'demo',
    steps: [{ id: 'nodes-ready/m1', phase: 'verify', title: 'nodes-ready', host: 'm1' }],
  },
  { at: 1_767_340_801_000, type: 'step-started', step: 'nodes-ready/m1' },
  { at: 1_767_340_802_000, type: 'step-finished', step: 'nodes-ready/m1', outcome: 'changed', problems: [] },
  { at: 1_767_340_822_000, type: 'run-finished', outcome: 'success', problems: [] },
];
const report: Report = {
  ...sample,
  cluster: { name: 'demo', kubernetes: '1.34.4', etcd: 'external', endpoint: 'https://10.0.0.5:6443' },
  networks: {
    plugin: { en: 'Flannel', zh: 'Flannel' },
    pods: '10.244.0.0/16',
    services: '10.96.0.0/12',
    dnsDomain: 'cluster.local',
  },
  nodes: [
    { name: 'm1', address: '10.0.0.11', roles: ['master'] },
    { name: 'w1', address: '10.0.0.21', roles: ['worker'] },
  ],
  versions: [{ name: 'etcd', version: '3.6.5' }],
  certificates: ['2035-12-31', '2027-01-02'].map((day, i) => ({
    name: `cert-${i}.crt`,
    subject: 'CN=x',
    issuer: 'CN=y',
    notBefore: '2026-01-01T00:00:00.000Z',
    notAfter: `${day}T00:00:00.000Z`,
    authority: false,
    names: [],
  })),
  history: [events.reduce(reduce, initialRunState)],
  runs: [events.reduce(reduce, initialRunState)],
  accepted: [
    { check: 'firewall', code: 'check.firewall', host: 'm1', by: '张三 <&>', reason: 'line 1\nline 2 \u0007\ud800 {cluster}' },
  ],
};

/** Whether all elements are closed correctly and all text is escaped. */
function isWellFormed(text: string): boolean {
  const open: string[] = [];
  for (const [, close, name = '', selfClosing, stray] of text.matchAll(
    /<(\/?)([\w:]+)(?:\s+[\w:]+="[^"<]*")*\s*(\/?)>|<\?xml[^<]*\?>|([<>])/g,
  )) {
    if (stray !== undefined) return false;
    if (name === '' || selfClosing === '/') continue;
    if (close === '') open.push(name);
    else if (open.pop() !== name) return false;
  }
  return open.length === 0 && !/&(?!(amp|lt|gt|quot|apos|#\d+);)/.test(text);
}

/** The text of a document, one line for each paragraph; checks that every part is well-formed XML. */
function extractText(content: Uint8Array): string {
  const zip = new PizZip(content);
  for (const [name, file] of Object.entries(zip.files))
    if (/\.(xml|rels)$/.test(name)) expect([name, isWellFormed(file.asText())]).toEqual([name, true]);
  return (zip.file('word/document.xml')?.asText() ?? '')
    .replace(/<w:br\/>/g, '\n')
    .replace(/<\/w:p>/g, '\n')
    .replace(/<[^>]+>/g, '')
    .replaceAll('&lt;', '<')
    .replaceAll('&gt;', '>')
    .replaceAll('&amp;', '&');
}
const refusal = (work: () => unknown) => {
  try {
    return work();
  } catch (error) {
    if (error instanceof ProblemError) return error.problems[0];
    throw error;
  }
};

describe.each(['en', 'zh'] as const)('the customer acceptance document (%s)', (language) => {
  const text = extractText(deliveryDocument(report, language));
  test('lists the deployment record, assets, test results, expiry dates and accepted findings, and has places for signatures', () => {
    for (const expected of [
      'demo',
      '1.34.4',
      '20260102-080000',
      '2026-01-02 16:00',
      '10.0.0.21',
      '3.6.5',
      'check.firewall',
      '张三 <&>',
    ])
      expect(text).toContain(expected);
    expect(text).toContain(language === 'en' ? 'Accepted by' : '接收方');
    expect(text).toContain(language === 'en' ? 'verify: every node is Ready' : '验证：所有节点 Ready');
    expect(text).toContain('cert-1.crt, 2027-01-02');
    expect(text.indexOf('cert-1.crt')).toBeLessThan(text.indexOf('cert-0.crt'));
  });
  test('names the customer, the project, the CNI and the operation of each run', () => {
    const lines = extractText(deliveryDocument(sample, language)).split('\n');
    const expectedLines =
      language === 'en'
        ? ['Customer: Example Power', 'Project: Billing', 'Deployment']
        : ['客户：Example Power', '项目：Billing', '部署'];
    expect(lines).toEqual(expect.arrayContaining([...expectedLines, 'Flannel']));
    expect(extractText(deliveryDocument({ ...sample, project: { customer: '', project: '' } }, language))).not.toMatch(
      /Customer:|客户：/,
    );
  });
  test('has no unfilled placeholder, and escapes user input', () => {
    expect(text.replace('line 2 \ufffd {cluster}', '')).not.toMatch(/[{}]|undefined/);
    expect(text).toContain('line 1\nline 2 \ufffd {cluster}');
  });
});

test('the acceptance document has a date, a topology diagram, page numbers, hardware, owners, open issues and evidence', () => {
  const content = deliveryDocument(sample, 'en');
  const text = extractText(content);
  for (const expected of [
    'Generated on 2026-01-04',
    'Debian 12\n1\n8 GB',
    '2026-12-03\n2027-01-02\nWang Fang\nThe API becomes unavailable',
    'ops\nLi Lei\nCHG-17',
    '2026-02-01',
    'Found\n1/1 Ready',
    'accepted: open issue',
    'c'.repeat(64),
    'd'.repeat(64),
  ])
    expect(text).toContain(expected);
  expect(text).not.toMatch(/proof|proven|None\./i);
  const zip = new PizZip(content);
  expect(zip.file('word/document.xml')?.asText()).toMatch(/<w:drawing>.*>10\.0\.0\.11<.*<\/w:drawing>/);
  expect(zip.file('word/footer1.xml')?.asText()).toContain('"PAGE"');
  expect(extractText(deliveryDocument({ ...sample, accepted: [] }, 'en'))).toContain('Open issues\nNone.\nRenewal');
});

test('the acceptance document has the end of support, the backup schedule, and the name of each node in Kubernetes', () => {
  const nodes = [{ name: 'worker-2', hostname: 'spare-1', address: '10.0.0.22', roles: ['worker'] }];
  const text = extractText(deliveryDocument({ ...report, nodes, backup: { interval: '6h', retention: 14 } }, 'en'));
  expect(text).toMatch(/End of upstream support\n2026-10-\d\d\n[^]*Scheduled etcd backups\nevery 6 hours; .* 14 backup/);
  expect(text).toContain('worker-2 (spare-1)');
  expect(extractText(deliveryDocument(report, 'zh'))).toContain('etcd 定时备份\n未启用');
});

test('the acceptance document marks a skipped test as not tested, with who skipped it and the consequence', () => {
  const [runStarted, stepStarted, , runFinished] = events;
  if (!runStarted || !stepStarted || !runFinished) throw new Error('there are four events');
  const id = 'nodes-ready/m1';
  const run: RunEvent[] = [
    ...[runStarted, stepStarted],
    { at: 1_767_340_802_000, type: 'step-skipped', step: id, by: 'ops@laptop', decided: 1 },
    { at: 1_767_340_802_000, type: 'step-finished', step: id, outcome: 'skipped', problems: [] },
    runFinished,
  ];
  const runs = [run.reduce(reduce, initialRunState)];
  const testRecords = listRunTests(runs[0], runs).map((result) => ({ ...result, digest: '' }));
  const text = extractText(deliveryDocument({ ...report, runs, testRecords }, 'en'));
  for (const expected of ['skipped: not tested', 'ops@laptop', 'Not verified: every node is Ready.'])
    expect(text).toContain(expected);
});

test('tests of one title name their stages', () => {
  const [record = expect.unreachable()] = sample.testRecords ?? [];
  const step = (stage: string) => ({ ...record.step, id: `rolled-out/m1@${stage}` as const, title: 'rolled-out' });
  const testRecords = ['kube-proxy', 'flannel'].map((stage) => ({ ...record, step: step(stage) }));
  expect(extractText(deliveryDocument({ ...sample, testRecords }, 'en'))).toMatch(
    /every node \(kube-proxy\)[^]*every node \(flannel\)/,
  );
});

test('the change request of an operation has its impact, window, rollback and approvers, and keeps markup as text', () => {
  const same = (text: string) => ({ en: text, zh: text });
  const document = changeRequestDocument(
    {
      operation: 'upgrade',
      cluster: 'demo',
      practice: false,
      windowEnd: '05:30',
      notes: [same('<b>&')],
      warnings: [],
      impact: { kept: same('All.'), seconds: 600, rollback: same('Restore the backup.') },
      steps: [{ id: 'upgrade-etcd/m1@3.7.0', title: 'upgrade-etcd', risk: 'irreversible', satisfied: false }],
    },
    'en',
  );
  expect(extractText(document)).toMatch(
    /Lost: Nothing[^]*About 10 minutes[^]*&#60;b&#62;&#38;[^]*End: 05:30[^]*Rollback\nRestore the backup[^]*m1 \(3\.7\.0\)[^]*Approved by/,
  );
});

test.each(['en', 'zh'] as const)('the change request (%s) has a section for each host', (language) => {
  const text = extractText(changeSheet({ name: 'demo' }, diffAgainstEmptyHosts(samplePlan), language));
  for (const expected of ['m1', 'w1', 'kubeadm join --config /etc/barque/kubeadm.yaml', 'barque-containerd.service'])
    expect(text).toContain(expected);
  expect(text).not.toMatch(/[{}]|undefined/);
});

test.each([
  ['en', 'demo (practice mode)', 'passed'],
  ['zh', 'demo（演练模式）', '已通过'],
] as const)('documents mark a simulated cluster next to its name, and label passed tests (%s)', (language, name, passedLabel) => {
  expect(extractText(deliveryDocument({ ...report, practice: true }, language))).toContain(name);
  expect(extractText(changeSheet({ name: 'demo', practice: true }, diffAgainstEmptyHosts(samplePlan), language))).toContain(name);
  expect(extractText(deliveryDocument(report, language))).not.toContain(name);
  expect(extractText(deliveryDocument(report, language))).toContain(passedLabel);
});

test('a custom Word template replaces the built-in one; unknown placeholders stay empty', () => {
  const content = wordPackage([paragraph('{cluster}: {#nodes}{name} {/nodes}{whatever}')]);
  expect(
    extractText(deliveryDocument(report, 'en', { name: 'own.docx', content }))
      .trim()
      .split('\n')
      .at(-1),
  ).toBe('demo: m1 w1');
});

const notReady = problemOf('health.node-not-ready', { node: 'm1', reason: '<b>{cluster}</b>' }, { host: 'm1' });
const failing: Report = {
  ...sample,
  accepted: [],
  health: {
    ...healthy,
    nodes: { ready: 0, all: 1 },
    report: {
      ...healthy.report,
      verdict: 'failing',
      works: 'no',
      availability: { state: 'down', without: [{ what: 'node', hosts: [] }] },
      findings: [{ question: 'works', severity: 'critical', problem: notReady }],
    },
  },
};

test('an unhealthy cluster is flagged on the cover page, its findings are open issues, and earlier test passes are marked unconfirmed', () => {
  const text = extractText(deliveryDocument(failing, 'en'));
  expect(text).toMatch(/Health check at 2026-01-04 04:00: unhealthy\.[^]*Nodes Ready: 0 of 1\.[^]*\nThe cluster\n/);
  expect(text).toMatch(/Open issues\nSeverity[^]*critical\nm1\n.*\{cluster\}/);
  expect(text).toContain('Found\nat 2026-01-02 16:00: 1/1 Ready\nConclusion\npassed at 2026-01-02 16:00; not confirmed');
  expect(text).not.toContain('None.');
});

test('a Word template without health placeholders gets the health result on top, and the findings among the open issues', () => {
  const content = wordPackage([paragraph('Ours'), paragraph('{#accepted}{host}: {by}{/accepted}{^accepted}None{/accepted}')]);
  const text = extractText(deliveryDocument(failing, 'en', { name: 'own.docx', content })).trim();
  expect(text).toMatch(/^Health check at .*: unhealthy\.[^]*\nOurs\nm1: not accepted$/);
});

test('a Word template with a health placeholder shows the result once, even if Word has split the placeholder', () => {
  const content = wordPackage([paragraph('Ours'), '<w:p><w:r><w:t>{hea</w:t></w:r><w:r><w:t>lth}</w:t></w:r></w:p>']);
  const text = extractText(deliveryDocument(failing, 'en', { name: 'own.docx', content })).trim();
  expect(text).toBe('Ours\nHealth check at 2026-01-04 04:00: unhealthy.');
});

test.each([
  ['a loop that is not closed', wordPackage([paragraph('{#nodes}{name}')]), 'nodes'],
  ['no Word document', Buffer.from('hello'), 'not a Word document'],
])('a Word template is refused with the reason: %s', (_, content, reason) => {
  const problem = refusal(() => deliveryDocument(report, 'en', { name: 'own.docx', content }));
  expect(problem).toMatchObject({ code: 'document.template', params: { path: 'own.docx' } });
  expect(JSON.stringify(problem)).toContain(reason);
});

test('no code in a Word template is executed', () => {
  const content = wordPackage([paragraph('{#never}{health}{/never}{cluster.constructor}{constructor}{__proto__}{1+1}')]);
  expect(extractText(deliveryDocument(report, 'en', { name: 'own.docx', content })).trim()).toBe('');
});

test('the built-in Word template is reproducible', () => {
  expect(wordTemplate('delivery', 'zh').equals(wordTemplate('delivery', 'zh'))).toBe(true);
});

test('the acceptance document includes a failover drill section with timelines only if a drill was run', () => {
  const documentXml = (runs: Report['runs']) =>
    new PizZip(deliveryDocument({ ...report, runs }, 'zh')).file('word/document.xml')?.asText() ?? '';
  expect(documentXml(report.runs)).not.toContain('故障切换测试');
  const xml = documentXml([...report.runs, failedDrill.reduce(reduce, initialRunState)]);
  expect(xml).toMatch(/故障切换测试.*未通过.*中断时间超过上限.*descr="隔离 master 网络：m1".*descr="隔离 worker 网络：w1"/s);
  const ids = xml.match(/(?<=Pr id=")\d+/g) ?? [];
  expect(new Set(ids).size).toBe(ids.length);
});
