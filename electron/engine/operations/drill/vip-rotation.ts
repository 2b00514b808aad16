import { setTimeout as sleep } from 'node:timers/promises';
import { keepalivedPaths } from '../../../../shared/components/endpoint/keepalived/keepalived.ts';
import type { Nodes } from '../../cluster/health/probe.ts';
import { findAddressHolders } from '../../cluster/health/single-vip.ts';
import { runMutatingCommand, remove } from '../../node/verbs.ts';
import { removeAddress } from '../../../../shared/operations/drill/scripts.ts';

/** The other masters leave the VRRP election for at most this long, even if Barque is killed. */
const releaseSeconds = 12;
/** Time for the previous VIP holder to notice the `vipRelease` file and receive its successor's adverts. */
const handoverMs = 2000;
/** Keepalived needs two passed checks to rejoin the election, and then three missed adverts to claim the VIP. */
const settleMs = 4000;

const releaseVip = runMutatingCommand([
  'sh',
  '-c',
  `echo $(($(date +%s) + ${releaseSeconds})) >"$0"`,
  keepalivedPaths.vipRelease,
]);

/**
 * Moves the VIP to each master that has not held it yet. Only the holder sends VRRP adverts, so this is the only way to find a
 * master whose adverts are lost. Returns the masters that hold the VIP as soon as more than one does.
 */
export async function detectSplitBrain(
  nodes: Nodes,
  { vip, masters, tested }: { readonly vip: string; readonly masters: readonly string[]; readonly tested: readonly string[] },
  signal: AbortSignal,
  pause: (ms: number) => Promise<void> = (ms) => sleep(ms, undefined, { signal }),
): Promise<readonly string[] | undefined> {
  const holders = () => findAddressHolders(nodes, masters, vip, signal);
  for (const next of masters.filter((master) => !tested.includes(master))) {
    const others = masters.flatMap((master) => (master === next ? [] : (nodes.get(master) ?? [])));
    await Promise.all(others.map((node) => node.request([releaseVip], signal)));
    for (let attempts = 2 * releaseSeconds; attempts > 0 && !(await holders()).includes(next); attempts--) await pause(500);
    // check now, because at equal priority a master whose adverts are lost yields to a higher address
    await pause(handoverMs);
    const holdersDuring = await holders();
    // `own`: a file of Barque, so no backup copy is kept
    await Promise.all(others.map((node) => node.request([remove(keepalivedPaths.vipRelease, 'own')], signal)));
    await pause(settleMs);
    const holdersAfter = await holders();
    if (holdersAfter.length > 1) return holdersAfter;
    if (holdersDuring.length < 2) continue;
    // clients may still send to the master that yielded; force an election, which always ends with a gratuitous ARP
    await nodes
      .get(holdersAfter[0] ?? '')
      ?.request([runMutatingCommand(['sh', '-c', removeAddress(vip).inject.join('\n')])], signal);
    await pause(settleMs);
    return holdersDuring;
  }
  return undefined;
}
