import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import type { RunEvent } from '../../../shared/operations/run/event.ts';
import { unmet } from '../../../shared/problems/unmet.ts';
import { cut, mend, onNode } from '../lab.ts';
import { prepareLab, expectSuccess } from './deploy.ts';
import { verifyClusterExternally } from './verify-cluster.ts';
import type { Scenario, Stage } from './stage.ts';

/** The operator's sshd processes; killing them ends all sessions without notice. */
const killSessions = `for one in /proc/[0-9]*; do case $(tr '\\0' ' ' <$one/cmdline 2>/dev/null) in
  "sshd: ops"*) kill -KILL "\${one##*/}" ;; esac; done`;

/** A disruption of a node, triggered by an event of the run. */
interface Disruption {
  readonly node: string;
  readonly what: string;
  readonly triggers: (event: RunEvent) => boolean;
  readonly inject: (stage: Stage) => Promise<unknown>;
  /** Whether this breaks its connection. */
  readonly breaks: boolean;
}

const unplugged = (node: string, seconds: number) => async (stage: Stage) => {
  await cut(stage.lab, node);
  await sleep(seconds * 1000, undefined, { signal: stage.signal });
  await mend(stage.lab, node);
};
const isOutputOf = (step: string, event: RunEvent): boolean => event.type === 'step-output' && event.step === step;

const disruptions: readonly Disruption[] = [
  {
    node: 'w1',
    what: 'a worker without its cable for 60 s when its images begin: longer than the SSH keepalive timeout',
    triggers: (event) => event.type === 'step-started' && event.step === 'images/w1',
    inject: unplugged('w1', 60),
    breaks: true,
  },
  {
    node: 'm2',
    what: 'a master without its cable for 20 s when its images begin',
    triggers: (event) => event.type === 'step-started' && event.step === 'control-plane-images/m2',
    inject: unplugged('m2', 20),
    breaks: false,
  },
  {
    node: 'm3',
    what: 'the logins of a master ended in its join',
    triggers: (event) => isOutputOf('join/m3', event),
    inject: ({ lab }) => onNode(lab, 'm3', killSessions),
    breaks: true,
  },
];

/** Connections break during a run, which reconnects and continues by itself. */
export const reconnect: Scenario = {
  name: 'reconnect',
  shows: 'nodes are unreachable for 20 s and 60 s, and SSH sessions are killed, during an apply: it reconnects and succeeds',
  minutes: 15,
  run: async (stage) => {
    const { step, say } = stage;
    const cluster = await prepareLab(stage, { bare: true });
    const injected: Promise<unknown>[] = [];
    const waited = new Set<string>();
    const remaining = new Set(disruptions);
    const ended = await step('apply succeeds although connections break', () =>
      expectSuccess(
        cluster.operator.start('apply', {
          onEvent: (event) => {
            if (event.type === 'step-waiting') waited.add(event.what);
            for (const disruption of remaining)
              if (disruption.triggers(event)) {
                remaining.delete(disruption);
                say(`        ${disruption.what}`);
                injected.push(disruption.inject(stage));
              }
          },
        }).ended,
      ),
    );
    await Promise.all(injected);
    say(
      `        ${ended.seconds.toFixed(0)} s in all; waited for ${[...waited].filter((what) => what.startsWith('connection')).join(', ')}`,
    );
    await step('every disruption happened, and Barque waited for each broken connection', async () => {
      assert.deepEqual([...remaining], []);
      for (const { node, breaks } of disruptions)
        if (breaks) assert.ok(waited.has(unmet('connection', node)), `${node} was not waited for`);
      await Promise.resolve();
    });
    await verifyClusterExternally(stage, cluster);
  },
};
