import { Duplex } from 'node:stream';
import { describe, expect, it } from 'vitest';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { buildHostFacts, buildTestSpec } from '../../../../test/fixtures/site.ts';
import { HostSpeed } from '../../node/host-speed.ts';
import { probeServices } from './service-probes.ts';

const [dns, api] = ['10.96.0.10:53', '10.96.0.1:443'];
/** The length and the header of a DNS response with one record. */
const oneRecord = Buffer.of(0, 12, 0, 1, 0x81, 0x80, 0, 1, 0, 1, 0, 0, 0, 0);

async function probe(reachable: readonly string[], failure = new Error('timed out')) {
  const dialled: string[] = [];
  const dial = ({ address, port }: { address: string; port: number }) => {
    dialled.push(`${address}:${port}`);
    if (!reachable.includes(`${address}:${port}`)) return Promise.reject(failure);
    const socket: Duplex = new Duplex({ read: () => undefined, write: () => void socket.push(oneRecord) });
    return Promise.resolve(socket);
  };
  const [node, host] = [
    { facts: buildHostFacts('w1', '10.0.0.21') },
    { openDial: () => Promise.resolve(dial), speed: new HostSpeed() },
  ];
  return { ...(await probeServices(buildTestSpec(), node, host, new AbortController().signal)), dialled };
}

describe('the Service probes of a node', () => {
  it('send one query if DNS answers', async () => {
    expect(await probe([dns, api])).toEqual({ resolves: true, dialled: [dns] });
  });

  it('tell a DNS failure from a node that reaches no Service', async () => {
    expect(await probe([api])).toEqual({ resolves: false, reachesApiService: true, dialled: [dns, dns, api] });
    expect(await probe([])).toEqual({ resolves: false, reachesApiService: false, dialled: [dns, dns, api, api] });
  });

  it('say that they were not sent if the SSH connection is lost', async () => {
    const lost = new ProblemError(problem('ssh.connection-lost', { address: '10.0.0.21', reason: 'closed' }));
    expect(await probe([], lost)).toEqual({ servicesNotProbed: 'cannot-connect', dialled: [dns] });
  });

  it('say that they were not sent if the host can open no connection', async () => {
    const [node, host] = [
      { facts: buildHostFacts('w1', '10.0.0.21') },
      { openDial: () => Promise.resolve(undefined), speed: new HostSpeed() },
    ];
    expect(await probeServices(buildTestSpec(), node, host, new AbortController().signal)).toEqual({
      servicesNotProbed: 'cannot-connect',
    });
  });
});
