import { expect, it } from 'vitest';
import { type Problem, problem } from '../../../shared/problems/problem.ts';
import { openReconnecting } from './reconnecting.ts';
import type { RootStream, Transport } from './transport.ts';

const neverAborted = new AbortController().signal;
const stream: RootStream = {
  write: () => Promise.resolve(),
  output: (async function* () {})(),
  end: () => undefined,
  closed: new Promise(() => undefined),
  destroy: () => undefined,
};

/** Fake connections, and a log of the calls on each. */
function connections() {
  const calls: string[] = [];
  const breaks: (() => void)[] = [];
  const open = (): Promise<Transport> => {
    const number = breaks.length;
    let resolveLost: (lost: Problem) => void = () => undefined;
    const lost = new Promise<Problem>((resolve) => (resolveLost = resolve));
    breaks.push(() => resolveLost(problem('ssh.connection-lost', { address: '10.0.0.1', reason: 'closed' }, { host: 'm1' })));
    const log = (call: string) => void calls.push(`${call} ${number}`);
    log('open');
    return Promise.resolve({
      host: 'm1',
      lost,
      startRoot: () => {
        log('start');
        return Promise.resolve(stream);
      },
      close: () => {
        log('close');
        return Promise.resolve();
      },
    });
  };
  return { calls, open, break: (number: number) => breaks[number]?.() };
}
const script = { text: '', ready: '', begin: '' };

it('uses the new connection after a connection loss, and closes the old connection', async () => {
  const fake = connections();
  const transport = await openReconnecting(fake.open, neverAborted);
  await transport.startRoot(script, neverAborted);
  fake.break(0);
  await transport.lost;
  await transport.reopen(neverAborted);
  await transport.startRoot(script, neverAborted);
  await transport.close();
  expect(fake.calls).toEqual(['open 0', 'start 0', 'open 1', 'close 0', 'start 1', 'close 1']);
});

it('does not reconnect while the connection works', async () => {
  const fake = connections();
  const transport = await openReconnecting(fake.open, neverAborted);
  await transport.reopen(neverAborted);
  expect(fake.calls).toEqual(['open 0']);
});
