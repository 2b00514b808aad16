import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { emptyDraft, emptyNode } from '../../spec/draft/draft.ts';
import type { DrawnNode, DrawnState } from './cluster.ts';
import { topologyFromDraft } from './draft.ts';
import { drawTopology } from './drawing.ts';
import { svgText } from './svg.ts';

const nodes = (count: number, state: DrawnState = 'good'): DrawnNode[] =>
  Array.from({ length: count }, (_, i) => ({ name: `n${i}`, address: `10.0.0.${i}`, master: i < 3, state }));
const render = (all: readonly DrawnNode[], endpoint = '10.0.0.5:6443') =>
  svgText(drawTopology({ endpoint, nodes: all, pods: '10.244.0.0/16' }, 'en'));

test('draws the endpoint and every node', () => {
  const all = nodes(5);
  const text = render(all);
  for (const part of ['10.0.0.5:6443', '10.244.0.0/16', ...all.map(({ name }) => `>${name}<`)]) expect(text).toContain(part);
  expect(text).toContain('<title>3 masters and 2 workers; the API is reached at 10.0.0.5:6443</title>');
});

test('with LVS, the API is reached through the directors', () => {
  const endpointHosts = [3, 4].map((n): DrawnNode => ({ name: 'LVS', address: `10.0.0.${n}`, master: false, state: 'good' }));
  const text = svgText(drawTopology({ endpoint: '10.0.0.5:6443', nodes: nodes(4), endpointHosts }, 'en'));
  expect(text).toContain('<title>LVS · 10.0.0.3 · healthy</title>');
  expect(text).toContain('3 masters and 1 worker');
});

test('draws the unhealthy nodes of a large cluster in preference to healthy nodes', () => {
  const all = nodes(60).map((node) => (node.name === 'n59' ? { ...node, state: 'bad' as const } : node));
  expect(render(all)).toContain('>n59<');
  expect(render(all)).toContain('and 44 more');
  expect(render(all)).not.toContain('>n58<');
});

test('escapes names, so that they cannot inject markup', async () => {
  await fc.assert(
    fc.property(fc.string(), fc.constantFrom('<script>', '"', "'", '&', '</text>'), (name, evil) => {
      const text = render([{ name: `${evil}${name}`, address: evil, master: true, state: 'good' }], evil);
      const tags = text.replace(/<\/?(?:svg|g|rect|line|text|title)(?: [\w:-]+="[^"<>]*")*>/g, '');
      expect(tags).not.toMatch(/[<>]/);
    }),
  );
});

test('shortens a long IPv6 address at its start, and gives its line to the state of a deployed node', () => {
  const node = { name: 'm1', address: '10.0.0.11', addressV6: '2001:db8:aaaa:1:250:56ff:fe01:11', master: true };
  expect(render([{ ...node, state: 'planned' }])).toContain('>…:250:56ff:fe01:11<');
  const unhealthy = render([{ ...node, state: 'bad' }]);
  expect(unhealthy).not.toContain('…');
  expect(unhealthy).toContain(`<title>m1 · 10.0.0.11 · ${node.addressV6} · unhealthy</title>`);
});

test("shows a draft's IPv6 input only while dual stack is on", () => {
  const draft = {
    ...emptyDraft('demo'),
    networkPodSubnetV6: 'fd00:1::/56',
    nodes: [{ ...emptyNode('a'), nodeAddressV6: 'fd00::11' }],
  };
  const draw = (networkDualStack: boolean) =>
    svgText(
      drawTopology(
        topologyFromDraft({ ...draft, networkDualStack }, () => 'planned'),
        'en',
      ),
    );
  for (const text of ['10.244.0.0/16, fd00:1::/56', '10.96.0.0/12, IPv6', '>fd00::11<']) expect(draw(true)).toContain(text);
  expect(draw(false)).not.toMatch(/fd00|IPv6/);
});

test('etcd hosts are not counted as workers', () => {
  const all = nodes(7).map((node, i) => ({ ...node, etcd: i > 3 }));
  expect(render(all)).toContain('3 masters, 3 etcd hosts and 1 worker');
});
