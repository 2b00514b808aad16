import { expect, test } from 'vitest';
import { siteFile } from '../../../shared/bundle/release/site.ts';
import type { AppState } from '../../../shared/cluster/apps/state.ts';
import { secretKey } from '../../../shared/plan/resources/secret.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { digestOf } from '../bundle/documents.ts';
import { MemoryNode } from '../resources/memory-node.fixture.ts';
import { describeSite } from './site-file.ts';

const blob = (text: string) => ({ digest: digestOf(Buffer.from(text)), size: text.length });
const [config, base, code] = [blob('config'), blob('base'), blob('code')];
const { digest } = blob('release');
const state: AppState = {
  schema: 'barque-application/v1',
  name: 'shop',
  releases: [],
  current: {
    version: '1.1.0',
    digest,
    rollback: true,
    components: [],
    parts: [{ kind: 'image', name: 'example.com/shop/web:1', arch: 'amd64', ...blob('image'), blobs: [config, base, code] }],
    settings: { host: 'shop.customer.example' },
    secrets: [],
    at: 0,
    by: 'lin',
  },
};
const lists = {
  secrets: [{ metadata: { name: 'barque-app.shop' }, data: { [secretKey]: btoa(JSON.stringify(state)) } }],
  nodes: [{ kind: 'Node', metadata: { name: 'm1' }, status: { nodeInfo: { architecture: 'amd64', kubeletVersion: 'v1.37.3' } } }],
};

/** @param held the layers of each host; undefined for one that does not answer */
async function describeHosts(held: Readonly<Record<string, readonly { readonly digest: string }[] | undefined>>) {
  const { site, unreachable } = await describeSite(
    {
      hosts: Object.keys(held).map((name) => ({ name, hostname: name, hasMember: false, isMaster: name === 'm1' })),
      withHost: (host, _, work) => {
        const blobs = held[host];
        if (!blobs) throw new ProblemError(problem('app.api-failed', {}, { host }));
        const node = new MemoryNode();
        for (const one of blobs) node.content.add(one.digest);
        node.run = (argv) => ({
          status: 0,
          output: JSON.stringify({ items: argv.includes('nodes') ? lists.nodes : lists.secrets }),
        });
        return work({ node, server: '', logs: { layout: node.layout, directory: '', isStacked: true } });
      },
    },
    'prod',
    new AbortController().signal,
  );
  return { site: siteFile.parse(site), unreachable: unreachable.map(({ host }) => host) };
}

test('a site’s file has the versions, and the layers that any node has, but no setting and no name of a person', async () => {
  expect(await describeHosts({ m1: [base, blob('of Kubernetes')], w1: undefined, w2: [code] })).toEqual({
    site: {
      schema: 'barque-site/v1',
      cluster: 'prod',
      writtenAt: expect.any(String) as string,
      kubernetes: ['v1.37.3'],
      archs: ['amd64'],
      applications: [{ name: 'shop', version: '1.1.0', digest }],
      layers: [base.digest, code.digest].toSorted(),
    },
    unreachable: [],
  });
});

test('a layer that no answering node has is left out, and the silent nodes are named', async () => {
  const { site, unreachable } = await describeHosts({ m1: [base], w1: undefined });
  expect([site.layers, unreachable]).toEqual([[base.digest], ['w1']]);
});
