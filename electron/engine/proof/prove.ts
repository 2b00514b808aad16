import { setTimeout as sleep } from 'node:timers/promises';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { proofNamespace } from '../../../shared/proof/pod-network.ts';
import type { Proof, ProofResource } from '../../../shared/resources/proof.ts';
import { waitingFor } from '../../../shared/run/waiting.ts';
import type { Node } from '../node/node.ts';
import type { ResourceContext } from '../resources/context.ts';
import { ended } from './ended.ts';
import { etcdAgrees } from './etcd-agrees.ts';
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
    case 'etcd-takes-member':
      return { look: etcdTakesMember(nodes, proof) };
    case 'nodes-ready':
      return { look: nodesReady(node, proof), why: whyNodes(node, nodes) };
    case 'system-pods-ready':
      return { look: systemPodsReady(node, proof), why: whyPods(node, proof.namespaces) };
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
      return { ...podNetwork(node, proof), why: whyPods(node, [proofNamespace]) };
  }
}

/**
 * Repeats the check until the test passes. @throws {ProblemError} `proof.failed` with the remaining reasons after the time limit
 */
export async function prove({ proof, timeoutSeconds }: ProofResource, context: ResourceContext, nodes: Nodes): Promise<void> {
  const { look, why, done } = lookOf(proof, context.node, nodes);
  const { signal, emit } = context;
  const timeout = AbortSignal.timeout(timeoutSeconds * 1000);
  const both = AbortSignal.any([signal, timeout]);
  let amiss: readonly string[] = [];
  try {
    for (;;) {
      const seen: string[] = [];
      const found = await look(both, (line) => seen.push(line));
      if (found.length === 0) {
        for (const line of seen) emit({ type: 'step-output', line });
        return;
      }
      if (found.join() !== amiss.join()) emit({ type: 'step-waiting', what: waitingFor(found) });
      amiss = found;
      await sleep(pauseMs, undefined, { signal: both });
    }
  } catch (error) {
    if (signal.aborted || !timeout.aborted) throw error;
    // a cluster that cannot tell why is no other failure
    const evidence = await why?.(amiss, signal).catch(() => []);
    signal.throwIfAborted();
    const params = { proof: proof.name, amiss, seconds: timeoutSeconds };
    throw new ProblemError(problem('proof.failed', params, { host: context.node.host, evidence }));
  } finally {
    // also after a failure; a cancelled run does not wait for it
    if (!signal.aborted) await done?.(signal);
  }
}
