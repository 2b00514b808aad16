import { setTimeout as sleep } from 'node:timers/promises';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import type { Proof, ProofResource } from '../../../../shared/plan/resources/proof.ts';
import { waitingFor } from '../../../../shared/operations/run/waiting.ts';
import { Deadline } from '../../node/deadline.ts';
import type { Node } from '../../node/node.ts';
import type { ResourceContext } from '../../resources/context.ts';
import { ended } from './ended.ts';
import { etcdAgrees } from './etcd-agrees.ts';
import { etcdCompacted, etcdDisarmed, hasNospace } from './etcd-space.ts';
import { certificateValidity } from './certificate-validity.ts';
import { apiServersReady, follows, serves, standsAside } from './aside.ts';
import type { Look, Nodes } from './look.ts';
import { etcdQuorum, etcdTakesMember } from './etcd-quorum.ts';
import { nodesReady, rolledOut, systemPodsReady } from './kubernetes.ts';
import { podNetwork } from './pod-network.ts';
import { snapshotServes } from './snapshot-serves.ts';
import { singleVip } from './single-vip.ts';
import { type Why, whyNodes, whyPods } from './why.ts';

const pauseMs = 500;

/** How a proof is made. */
interface Proving {
  readonly look: Look;
  /** Tells more of what is amiss, once it is given up. */
  readonly why?: Why;
  /** Cleans up when no more looks are taken. */
  readonly done?: (signal: AbortSignal) => Promise<void>;
}

/** How a proof is made from its host. */
export function lookOf(proof: Proof, node: Node, nodes: Nodes): Proving {
  switch (proof.name) {
    case 'etcd-quorum':
      return { look: etcdQuorum(node, proof) };
    case 'etcd-compacted':
      return { look: etcdCompacted(node, proof) };
    case 'etcd-disarmed':
      return { look: etcdDisarmed(node, proof) };
    case 'etcd-takes-member':
      return { look: etcdTakesMember(nodes, proof) };
    case 'nodes-ready':
      return { look: nodesReady(node, proof, nodes), why: whyNodes(node, nodes) };
    case 'system-pods-ready':
      return { look: systemPodsReady(node, proof, nodes), why: whyPods(node, proof.namespaces) };
    case 'rolled-out':
      return { look: rolledOut(node, proof), why: whyPods(node, proof.namespaces) };
    case 'single-vip':
      return { look: singleVip(nodes, proof) };
    case 'api-servers-ready':
      return apiServersReady(node, proof);
    case 'stands-aside':
      return { look: standsAside(node, proof) };
    case 'follows':
      return { look: follows(node, proof) };
    case 'ended':
      return { look: ended(node, proof) };
    case 'etcd-agrees':
      return { look: etcdAgrees(node, proof) };
    case 'snapshot-serves':
      return snapshotServes(node, proof);
    case 'serves':
      return { look: serves(node, proof) };
    case 'certificate-validity':
      return { look: certificateValidity(nodes, proof) };
    case 'pod-network':
      return podNetwork(node, proof, nodes);
  }
}

/**
 * Repeats the check until the test passes, for as long as something advances.
 * @throws {ProblemError} `proof.failed` with the remaining reasons after the time limit
 */
export async function prove(resource: ProofResource, context: ResourceContext, nodes: Nodes): Promise<void> {
  const { proof, timeoutSeconds, unlessNospace } = resource;
  const { node, signal, emit } = context;
  const { look, why, done } = lookOf(proof, node, nodes);
  const deadline = new Deadline(timeoutSeconds, node, ...nodes.values());
  try {
    for (let told = ''; ;) {
      const seen: string[] = [];
      const amiss = await look(signal, (line) => seen.push(line));
      if (amiss.length === 0) {
        for (const line of seen) emit({ type: 'step-output', line });
        return;
      }
      if (unlessNospace && (await hasNospace(node, unlessNospace, signal))) return;
      const what = waitingFor(amiss);
      if (what !== told) emit({ type: 'step-waiting', what });
      told = what;
      deadline.reached([...amiss, ...seen].join());
      if (deadline.passed) {
        // a cluster that cannot tell why is no other failure
        const evidence = await why?.(amiss, signal).catch(() => []);
        signal.throwIfAborted();
        const params = { proof: proof.name, amiss, seconds: deadline.seconds, ...suspectedVxlan(proof, amiss) };
        throw new ProblemError(problem('proof.failed', params, { host: node.host, evidence }));
      }
      await sleep(node.pace.pauseMs(pauseMs), undefined, { signal });
    }
  } finally {
    // also after a failure; a cancelled run does not wait for it
    if (!signal.aborted) await done?.(signal);
  }
}

/** VXLAN is suspected only if the pods run, and do not reach each other. */
const suspectedVxlan = (proof: Proof, amiss: readonly string[]): { vxlanPort?: number } =>
  proof.name === 'pod-network' && proof.vxlanPort !== undefined && amiss.some((one) => one.startsWith('unreached: '))
    ? { vxlanPort: proof.vxlanPort }
    : {};
