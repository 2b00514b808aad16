import { afterEach, describe, expect, it } from 'vitest';
import type { PracticeFault } from '../../../shared/contract/practice.ts';
import { causesOf } from '../../../shared/problems/cause-of.ts';
import { layout } from '../../../shared/model/layout.ts';
import { type Problem, ProblemError } from '../../../shared/problems/problem.ts';
import { type Practice, practise } from './practise.fixture.ts';

let practice: Practice;
afterEach(() => practice.close());

/** The problems of a deployment, whether it refused to start or failed. */
const problemsOf = (attempt = practice.deploy()): Promise<readonly Problem[]> =>
  attempt.then(
    ({ result }) => result.problems,
    (error: unknown) => {
      if (error instanceof ProblemError) return error.problems;
      throw error;
    },
  );

/** The id of a problem's known cause, and the values in its texts. */
const causeOf = (problem: Problem | undefined): string[] => {
  const [first] = problem === undefined ? [] : causesOf(problem);
  return first === undefined ? [] : [first.cause.id, ...first.named];
};

describe('a fault of a practice host', () => {
  it.each<[PracticeFault, string]>([
    ['wrong-password', 'ssh.login-refused'],
    ['disk-full', 'check.space'],
    ['clock-skewed', 'check.clock'],
    ['address-taken', 'check.vip-taken'],
    ['connection-lost', 'ssh.connection-lost'],
  ])('causes the same problem as a real one: %s as %s; after it is removed the deployment succeeds', async (fault, code) => {
    practice = await practise(1, 1);
    practice.hosts.inject('worker-1', fault);
    expect(practice.hosts.faults()).toMatchObject([{ host: 'worker-1', fault }]);
    const problems = await problemsOf();
    expect(problems).toContainEqual(expect.objectContaining({ code, host: 'worker-1' }));
    practice.hosts.mend('worker-1', fault);
    expect(await problemsOf()).toEqual([]);
  });

  it('is a changed host key for somebody who has connected before', async () => {
    practice = await practise(1, 0);
    expect(await problemsOf()).toEqual([]);
    const [before] = practice.hosts.all;
    practice.hosts.inject('master-1', 'host-key-changed');
    const [problem] = await problemsOf();
    expect(problem).toMatchObject({ code: 'ssh.host-key-changed', host: 'master-1' });
    const [after] = practice.hosts.all;
    expect(problem?.params).toMatchObject({ pinned: before?.fingerprint, found: after?.fingerprint });
    practice.hosts.mend('master-1', 'host-key-changed');
    expect(await problemsOf()).toEqual([]);
  });

  it('is a full disk during a run, which continues when there is space', async () => {
    practice = await practise(1, 1);
    const fill = practice.deploy({
      observer: (event) => {
        if (event.type === 'step-started' && event.step === 'runtime/worker-1') practice.hosts.inject('worker-1', 'disk-full');
      },
    });
    const [problem] = await problemsOf(fill);
    expect(problem).toMatchObject({ code: 'resource.disk-full', host: 'worker-1' });
    expect(problem?.evidence?.join()).toContain('No space left on device');
    practice.hosts.mend('worker-1', 'disk-full');
    expect(await problemsOf()).toEqual([]);
  });

  it('is a lost connection during a run, which continues by itself, together with the command that was running', async () => {
    practice = await practise(3, 0);
    const waited: string[] = [];
    const run = practice.deploy({
      observer: (event) => {
        if (event.type === 'step-output' && event.step === 'join/master-2' && waited.length === 0)
          practice.hosts.inject('master-2', 'connection-lost');
        if (event.type !== 'step-waiting' || !event.what.startsWith('connection: ')) return;
        waited.push(`${event.step} ${event.what}`);
        practice.hosts.mend('master-2', 'connection-lost');
      },
    });
    const { result } = await run;
    expect(result.problems).toEqual([]);
    expect(result.outcome).toBe('success');
    expect(waited).toContain('join/master-2 connection: master-2');
  });

  it('is a failure of kubeadm during a join, which continues from there', async () => {
    practice = await practise(3, 0);
    practice.hosts.inject('master-2', 'join-fails');
    const [problem] = await problemsOf();
    expect(problem).toMatchObject({ code: 'command.failed', host: 'master-2' });
    expect(problem?.evidence?.join('\n')).toMatch(/The kubelet is not running[^]*journalctl[^]*cgroup driver/);
    expect(causeOf(problem)).toEqual(['cgroup-driver', 'cgroupfs', 'systemd']);
    practice.hosts.mend('master-2', 'join-fails');
    expect(await problemsOf()).toEqual([]);
  });

  it('that forbids programs is reported by the first service that should start', async () => {
    practice = await practise(1, 0);
    practice.hosts.inject('master-1', 'programs-forbidden');
    const [problem] = await problemsOf();
    expect(problem).toMatchObject({ code: 'service.failed', host: 'master-1' });
    expect(causeOf(problem)).toEqual(['not-allowed-to-run', expect.stringContaining(`${layout.bin}/`)]);
    practice.hosts.mend('master-1', 'programs-forbidden');
    expect(await problemsOf()).toEqual([]);
  });

  it('that deletes Helm right after its installation is reported by the step that installed it', async () => {
    practice = await practise(1, 0);
    practice.hosts.inject('master-1', 'helm-removed');
    const [problem] = await problemsOf();
    expect(problem).toMatchObject({ code: 'resource.not-in-place', host: 'master-1' });
    practice.hosts.mend('master-1', 'helm-removed');
    expect(await problemsOf()).toEqual([]);
  });

  it('is refused for an unknown host', async () => {
    practice = await practise(1, 0);
    expect(() => practice.hosts.inject('nobody', 'disk-full')).toThrow(RangeError);
  });
});
