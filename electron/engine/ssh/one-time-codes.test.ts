import { expect, onTestFinished, test } from 'vitest';
import { ProblemError } from '../../../shared/problems/problem.ts';
import { account, startJumpServer, jumpServerSettings } from '../../../test/fixtures/jump-server.ts';
import { OneTimeCodes } from './one-time-codes.ts';
import { connect } from './ssh-connect.ts';
import { problemOf, target, workspace } from './ssh-server.fixture.ts';
import { unreachable } from './tcp.ts';

const neverAborted = new AbortController().signal;
const hosts = ['m1', 'm2', 'm3', 'w1', 'w2'];
const noPrompt = () => Promise.reject(new Error('nobody to ask'));

test.each([
  ['is typed once for all hosts', [5], { typed: 1, logins: 5, failures: 0 }],
  ['is typed again after it expires', [2, 3], { typed: 2, logins: 5, failures: 1 }],
  ['that is single-use is reused only once', [1, 1, 1, 1, 1], { typed: 5, logins: 5, failures: 1 }],
  ['that is wrong is tried once', [0], { typed: 1, logins: 0, failures: 1 }],
  ['that is wrong after an expired one does not lock the account', [2, 0], { typed: 2, logins: 2, failures: 2 }],
])('a one-time code %s', async (_, uses, expected) => {
  // the codes are 0, 1, 2 and so on, and `uses` says how often each is accepted
  const submitted: string[] = [];
  const acceptsCode = (code: string) => (
    submitted.push(code),
    submitted.filter((one) => one === code).length <= (uses[Number(code)] ?? 0)
  );
  const bastion = await startJumpServer({ lookUpHost: () => undefined, acceptsCode });
  let typed = 0;
  const { deps, dispose } = await workspace({ ask: () => Promise.resolve([String(typed++)]) }, { bastion: account.password });
  onTestFinished(() => bastion.close().then(dispose));
  const all = await Promise.allSettled(
    hosts.map((host) => connect(target(host, 22, { bastion: jumpServerSettings(bastion.port) }), deps, neverAborted)),
  );
  expect({ typed, ...bastion.audit() }).toEqual({ ...expected, locked: false });
  expect(all.filter((one) => one.status === 'rejected' && one.reason instanceof ProblemError)).toHaveLength(5 - expected.logins);
});

test('after the first login, further logins run in parallel if the bastion prompts for no code', async () => {
  const codes = new OneTimeCodes('zhang');
  await codes.logIn('m1', noPrompt, () => Promise.resolve(), neverAborted);
  void codes.logIn('m2', noPrompt, () => new Promise(() => {}), neverAborted);
  expect(await codes.logIn('m3', noPrompt, () => Promise.resolve('in'), neverAborted)).toBe('in');
});

test('all waiting hosts fail together if the bastion is unresponsive, and can retry later', async () => {
  const codes = new OneTimeCodes('zhang');
  let attempts = 0;
  const timingOut = () => (attempts++, Promise.reject(unreachable({ name: 'm1', address: '10.0.0.2', port: 2222 }, 'timeout')));
  const problems = await Promise.all(hosts.map((host) => problemOf(codes.logIn(host, noPrompt, timingOut, neverAborted))));
  expect([attempts, problems.map(({ host }) => host)]).toEqual([1, hosts]);
  expect(await codes.logIn('m1', noPrompt, () => Promise.resolve('in'), neverAborted)).toBe('in');
});
