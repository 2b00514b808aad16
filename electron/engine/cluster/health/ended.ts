import type { Proof } from '../../../../shared/plan/resources/proof.ts';
import { amiss } from '../../../../shared/problems/amiss.ts';
import type { Node } from '../../node/node.ts';
import { run } from '../../node/verbs.ts';
import { idsQuestion, runningOf, startsQuestion } from '../../resources/running-containers.ts';
import type { Look } from './look.ts';

/** Tests that these static pods no longer run on this host. */
export const ended =
  (node: Node, { node: name, components }: Extract<Proof, { name: 'ended' }>): Look =>
  async (signal) => {
    const ids = components.map((one) => idsQuestion({ namespace: 'kube-system', pod: `${one}-${name}`, container: one }));
    const answers = await node.ask(
      [...ids, startsQuestion].map(({ seconds, argv }) => run(seconds, argv)),
      signal,
    );
    const starts = answers.at(-1);
    // `find` ends with 1 where nothing has run since the host started; without an answer it is unknown whether they run
    if (answers.some(({ status }, i) => status > (i < ids.length ? 0 : 1))) return [amiss('no-answer', 'containerd')];
    return components.filter((_, i) => runningOf(answers[i], starts).length > 0).map((one) => amiss('still-runs', one));
  };
