import { layout } from '../../../../shared/model/layout.ts';
import type { Proof } from '../../../../shared/plan/resources/proof.ts';
import { etcdHashQuery, hashAmiss } from '../../../../shared/cluster/health/etcd-hash.ts';
import type { Node } from '../../node/node.ts';
import { run } from '../../node/verbs.ts';
import type { Look } from './look.ts';

/** Tests that every member of etcd has the same data. */
export const etcdAgrees =
  (node: Node, { pki }: Extract<Proof, { name: 'etcd-agrees' }>): Look =>
  async (signal) => {
    const [answer] = await node.ask([run(30, [`${layout.bin}/etcdctl`, ...etcdHashQuery(pki)])], signal);
    return hashAmiss(answer.output);
  };
