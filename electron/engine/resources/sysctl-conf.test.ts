import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { planSite } from '../../../shared/operations/planner/plan.ts';
import { sysctlConf, type SysctlConfResource } from '../../../shared/plan/resources/sysctl-conf.ts';
import { sysctls } from '../../../shared/templates/sysctl.ts';
import { buildTestSite } from '../../../test/fixtures/findings.ts';
import { read } from '../node/verbs.ts';
import { reconcile } from './reconcile.ts';
import { createReconcileFixture } from './reconciling.fixture.ts';

const resource: SysctlConfResource = { kind: 'sysctl-conf', path: '/etc/sysctl.conf', settings: sysctls };
const conflicting = ['net.ipv4.ip_forward=0', '  -net/bridge/bridge-nf-call-iptables =\t0\r', 'net.ipv4.conf.all.forwarding = 0'];
const harmless = [
  '# 加固',
  '#net.ipv4.ip_forward=0',
  'net.ipv4.ip_forward = 1 \r',
  'net.ipv4.ip_forward_use_pmtu=0',
  'kernel.sysrq=0',
  '',
];
const before = [...conflicting, ...harmless].join('\n');
const after = [...conflicting.map((line) => `# off for Kubernetes (Barque): ${line}`), ...harmless].join('\n');

test('comments out only the sysctl lines that set a conflicting value, and is idempotent', async () => {
  const { node, context } = createReconcileFixture();
  expect(await reconcile([resource], context)).toBe('satisfied');
  node.put(resource.path, before);
  expect(await reconcile([resource], context)).toBe('changed');
  const [content] = await context.node.request([read(resource.path, 4096)], context.signal);
  expect(content?.toString('utf8')).toBe(after);
  expect(await reconcile([resource], context)).toBe('satisfied');
});

test.skipIf(process.platform !== 'linux')(
  'the generated shell script comments out the same conflicting sysctl lines as a deployment',
  () => {
    const directory = mkdtempSync(join(tmpdir(), 'barque-sysctl-'));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    const path = join(directory, 'sysctl.conf');
    writeFileSync(path, before);
    expect(
      spawnSync('sh', ['-c', `put() { cat; }\n${sysctlConf.shell({ ...resource, path })}`], { encoding: 'utf8' }).stdout,
    ).toBe(after);
  },
);

test("a deployment corrects sysctl files that load after Barque's own", () => {
  const sysctlFiles = ['10-network.conf', '99-sysctl.conf', '99-zz-barque.conf', 'hardening.conf'];
  const paths = planSite(buildTestSite({ facts: { w1: { sysctlFiles } } }))
    .steps.filter(({ host }) => host === 'w1')
    .flatMap(({ resources }) => resources.flatMap((one) => (one.kind === 'sysctl-conf' ? [one.path] : [])));
  expect(paths).toEqual(['/etc/sysctl.d/hardening.conf', '/etc/sysctl.conf']);
});
