import { afterEach, describe, expect, it } from 'vitest';
import type { PracticeFault } from '../../../shared/contract/practice.ts';
import { findProblemCauses } from '../../../shared/problems/find-causes.ts';
import { layout } from '../../../shared/model/layout.ts';
import { type Problem, ProblemError } from '../../../shared/problems/problem.ts';
import { type Practice, startPractice } from './practice.fixture.ts';

let practice: Practice;
afterEach(() => practice.close());

/** The problems of a deployment, whether it refused to start or failed. */
const collectProblems = (attempt = practice.deploy()): Promise<readonly Problem[]> =>
  attempt.then(
    ({ result }) => result.problems,
    (error: unknown) => {
      if (error instanceof ProblemError) return error.problems;
      throw error;
    },
  );

/** The id of a problem's known cause, and the values in its texts. */
const findCause = (problem: Problem | undefined): string[] => {
  const [first] = problem === undefined ? [] : findProblemCauses(problem);
  return first === undefined ? [] : [first.cause.id, ...first.captures];
};

describe('a fault injected into a simulated host', () => {
  it.each<[PracticeFault, string]>([
    ['wrong-password', 'ssh.login-refused'],
    ['disk-full', 'check.space'],
    ['clock-skewed', 'check.clock'],
    ['address-taken', 'check.vip-taken'],
    ['connection-lost', 'ssh.connection-lost'],
  ])('%s is reported as %s, and the deployment succeeds once the fault is removed', async (fault, code) => {
    practice = await startPractice(1, 1);
    practice.hosts.injectFault('worker-1', fault);
    expect(practice.hosts.faults()).toMatchObject([{ host: 'worker-1', fault }]);
    const problems = await collectProblems();
    expect(problems).toContainEqual(expect.objectContaining({ code, host: 'worker-1' }));
    practice.hosts.clearFault('worker-1', fault);
    expect(await collectProblems()).toEqual([]);
  });

  it('host-key-changed is detected against the pinned key', async () => {
    practice = await startPractice(1, 0);
    expect(await collectProblems()).toEqual([]);
    const [before] = practice.hosts.all;
    practice.hosts.injectFault('master-1', 'host-key-changed');
    const [problem] = await collectProblems();
    expect(problem).toMatchObject({ code: 'ssh.host-key-changed', host: 'master-1' });
    const [after] = practice.hosts.all;
    expect(problem?.params).toMatchObject({ pinned: before?.fingerprint, found: after?.fingerprint });
    practice.hosts.clearFault('master-1', 'host-key-changed');
    expect(await collectProblems()).toEqual([]);
  });

  it('disk-full fails a run midway, and the next run succeeds once there is space', async () => {
    practice = await startPractice(1, 1);
    const run = practice.deploy({
      observer: (event) => {
        if (event.type === 'step-started' && event.step === 'runtime/worker-1')
          practice.hosts.injectFault('worker-1', 'disk-full');
      },
    });
    const [problem] = await collectProblems(run);
    expect(problem).toMatchObject({ code: 'resource.disk-full', host: 'worker-1' });
    expect(problem?.evidence?.join()).toContain('No space left on device');
    practice.hosts.clearFault('worker-1', 'disk-full');
    expect(await collectProblems()).toEqual([]);
  });

  it('connection-lost does not fail a run: it reconnects and follows the running command', async () => {
    practice = await startPractice(3, 0);
    const waited: string[] = [];
    const run = practice.deploy({
      observer: (event) => {
        if (event.type === 'step-output' && event.step === 'join/master-2' && waited.length === 0)
          practice.hosts.injectFault('master-2', 'connection-lost');
        if (event.type !== 'step-waiting' || !event.what.startsWith('connection: ')) return;
        waited.push(`${event.step} ${event.what}`);
        practice.hosts.clearFault('master-2', 'connection-lost');
      },
    });
    const { result } = await run;
    expect(result.problems).toEqual([]);
    expect(result.outcome).toBe('success');
    expect(waited).toContain('join/master-2 connection: master-2');
  });

  it('join-fails is diagnosed from the kubelet’s journal, and the next run completes the join', async () => {
    practice = await startPractice(3, 0);
    practice.hosts.injectFault('master-2', 'join-fails');
    const [problem] = await collectProblems();
    expect(problem).toMatchObject({ code: 'command.failed', host: 'master-2' });
    expect(problem?.evidence?.join('\n')).toMatch(/The kubelet is not running[^]*journalctl[^]*cgroup driver/);
    expect(findCause(problem)).toEqual(['cgroup-driver', 'cgroupfs', 'systemd']);
    practice.hosts.clearFault('master-2', 'join-fails');
    expect(await collectProblems()).toEqual([]);
  });

  it('programs-forbidden is reported by the first service that fails to start', async () => {
    practice = await startPractice(1, 0);
    practice.hosts.injectFault('master-1', 'programs-forbidden');
    const [problem] = await collectProblems();
    expect(problem).toMatchObject({ code: 'service.failed', host: 'master-1' });
    expect(findCause(problem)).toEqual(['not-allowed-to-run', expect.stringContaining(`${layout.bin}/`)]);
    practice.hosts.clearFault('master-1', 'programs-forbidden');
    expect(await collectProblems()).toEqual([]);
  });

  it('helm-removed is reported by the step that installs Helm', async () => {
    practice = await startPractice(1, 0);
    practice.hosts.injectFault('master-1', 'helm-removed');
    const [problem] = await collectProblems();
    expect(problem).toMatchObject({ code: 'resource.not-in-place', host: 'master-1' });
    practice.hosts.clearFault('master-1', 'helm-removed');
    expect(await collectProblems()).toEqual([]);
  });

  it('cannot be injected into an unknown host', async () => {
    practice = await startPractice(1, 0);
    expect(() => practice.hosts.injectFault('nobody', 'disk-full')).toThrow(RangeError);
  });
});
