import { expect, onTestFinished, test } from 'vitest';
import { account, startJumpServer, jumpServerSettings } from '../../../test/fixtures/jump-server.ts';
import { healthy } from '../../../shared/reports/report.fixture.ts';
import { gatherReport } from '../reports/export/report.ts';
import { startPractice } from './practice.fixture.ts';

test('deploys 33 nodes through a bastion without port forwarding, with a single one-time code and no failed login', async () => {
  const practice = await startPractice(3, 30);
  const { access, nodes } = practice.spec;
  const { password } = practice.hosts.credentials;
  const routes = new Map(nodes.map(({ nodeAddress, address: host, port }) => [nodeAddress, { host, port, password }]));
  const bastion = await startJumpServer({
    lookUpHost: (address) => routes.get(address),
    acceptsCode: (code) => code === '424242',
  });
  onTestFinished(() => bastion.close().then(() => practice.close()));
  const spec = {
    ...practice.spec,
    access: { ...access, bastion: jumpServerSettings(bastion.port) },
    // only the bastion can reach these addresses
    nodes: nodes.map((node) => ({ ...node, address: node.nodeAddress ?? '', port: 22 })),
  };
  const prompts = { codes: 0, keys: 0 };
  practice.operator = {
    secrets: (name) => Promise.resolve(name === 'bastion' ? account.password : password),
    ask: () => (prompts.codes++, Promise.resolve(['424242'])),
    onFirstContact: () => ++prompts.keys > 0,
  };
  expect((await practice.deploy({ spec })).result.outcome).toBe('success');
  expect({ ...prompts, ...bastion.audit() }).toEqual({ codes: 1, keys: 1, logins: 33, failures: 0, locked: false });
  const { connectivityChecks: inspections = [] } = await gatherReport(
    practice.workspace,
    spec,
    healthy,
    new AbortController().signal,
  );
  expect(inspections.map(({ nodes, gaps }) => [nodes.filter(({ state }) => state === 'new').length, gaps])).toEqual([[33, []]]);
}, 300_000);
