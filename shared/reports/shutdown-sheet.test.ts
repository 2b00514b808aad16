import { describe, expect, test } from 'vitest';
import { buildTestSpec } from '../../test/fixtures/site.ts';
import { buildShutdownSheet, sheetMarkdown } from './shutdown-sheet.ts';

describe('the shutdown and start instructions', () => {
  test.each(['en', 'zh'] as const)('match their snapshot (%s)', async (language) => {
    await expect(sheetMarkdown(buildShutdownSheet(buildTestSpec(), false, language))).toMatchFileSnapshot(
      `golden/shutdown.${language}.md`,
    );
  });

  test('list every host with its address, workers first', () => {
    const spec = buildTestSpec();
    const text = sheetMarkdown(buildShutdownSheet(spec, true, 'en'));
    for (const { name, address } of spec.nodes) expect(text).toContain(`| ${name} | ${address} |`);
    expect(text.indexOf('| worker |')).toBeLessThan(text.indexOf('| master |'));
    expect(text).toContain('Practice mode');
  });

  test('start etcd separately only if it runs as a systemd service', () => {
    const external = buildTestSpec();
    const stacked = { ...external, etcd: { ...external.etcd, topology: 'stacked' as const } };
    const [first, second] = [external, stacked].map((spec) => sheetMarkdown(buildShutdownSheet(spec, false, 'en')));
    expect(first).toContain('start --no-block barque-etcd');
    expect(second).not.toContain('barque-etcd');
  });
});

test('etcd hosts are shut down last, and take the snapshot', () => {
  const spec = buildTestSpec();
  const nodes = spec.nodes.map((node, i) => (i === 0 ? { ...node, roles: ['etcd' as const] } : node));
  const text = sheetMarkdown(buildShutdownSheet({ ...spec, nodes }, false, 'en'));
  expect(text.indexOf('| etcd |')).toBeGreaterThan(text.lastIndexOf('| master |'));
  expect(text).toContain('On one etcd host');
});
