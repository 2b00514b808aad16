import { exampleResult } from '../../../../shared/operations/drill/example.ts';
import type { DrillSetup } from '../../../../shared/operations/drill/setup.ts';
import { evaluateFault } from '../../../../shared/operations/drill/verdict.ts';
import { throwAll } from '../../../../shared/problems/problem.ts';
import type { Nodes } from '../../cluster/health/probe.ts';
import { run } from '../../node/verbs.ts';
import type { RunExtension } from '../deployment.ts';
import { pickVictim } from './victim.ts';

/** A failover drill on simulated hosts: it lasts as long as a real one in simulated time, and reports example results. */
export const practiceDrill = (setup: DrillSetup, nodes: Nodes): RunExtension => ({
  handlers: {
    fault: async (resource, { node, emit, signal }) => {
      const victim = await pickVictim(resource, setup, nodes, signal);
      const result = exampleResult(setup, resource.fault, victim, Date.now());
      emit({ type: 'fault-injected', fault: resource.fault, host: victim.name });
      await node.request([run(setup.seconds + 15, ['sleep', String(setup.seconds)])], signal);
      emit({ type: 'fault-measured', result });
      throwAll(evaluateFault(result));
    },
  },
});
