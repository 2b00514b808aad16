import { setTimeout as sleep } from 'node:timers/promises';
import { keepalivedPaths } from '../../../../shared/components/endpoint/keepalived/keepalived.ts';
import type { Nodes } from '../../cluster/health/probe.ts';
import { holdersOf } from '../../cluster/health/single-vip.ts';
import { change, remove } from '../../node/verbs.ts';
import { withoutAddress } from '../../../../shared/operations/drill/scripts.ts';

/** The others stand aside for this long at most, also if Barque is killed. */
const asideSeconds = 12;
/** Until the former holder has noticed its own mark, and has heard its successor. */
const handOverMs = 2000;
/** Keepalived needs two passed checks to take part again, and then three missed adverts to claim the VIP. */
const settleMs = 4000;

const standAside = change(['sh', '-c', `echo $(($(date +%s) + ${asideSeconds})) >"$0"`, keepalivedPaths.aside]);

/**
 * Gives the VIP to each master that has not had it. Only its holder sends adverts, so nothing else shows that a master is not
 * heard. Returns the holders as soon as there are several.
 */
export async function splitBrainAmong(
  nodes: Nodes,
  { vip, masters, tested }: { readonly vip: string; readonly masters: readonly string[]; readonly tested: readonly string[] },
  signal: AbortSignal,
  pause: (ms: number) => Promise<void> = (ms) => sleep(ms, undefined, { signal }),
): Promise<readonly string[] | undefined> {
  const holders = () => holdersOf(nodes, masters, vip, signal);
  for (const next of masters.filter((master) => !tested.includes(master))) {
    const others = masters.flatMap((master) => (master === next ? [] : (nodes.get(master) ?? [])));
    await Promise.all(others.map((node) => node.ask([standAside], signal)));
    for (let left = 2 * asideSeconds; left > 0 && !(await holders()).includes(next); left--) await pause(500);
    // now, because among equals a master that is not heard yields to a higher address
    await pause(handOverMs);
    const meanwhile = await holders();
    await Promise.all(others.map((node) => node.ask([remove(keepalivedPaths.aside, 'own')], signal)));
    await pause(settleMs);
    const now = await holders();
    if (now.length > 1) return now;
    if (meanwhile.length < 2) continue;
    // clients may still send to the master that has yielded; an election ends with a gratuitous ARP, whatever Keepalived's configuration
    await nodes.get(now[0] ?? '')?.ask([change(['sh', '-c', withoutAddress(vip).inject.join('\n')])], signal);
    await pause(settleMs);
    return meanwhile;
  }
  return undefined;
}
