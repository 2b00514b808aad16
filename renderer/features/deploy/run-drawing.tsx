import { drawnDraft } from '../../../shared/reports/topology/draft.ts';
import { Topology } from '../../components/topology.tsx';
import { useDraft } from '../../store/use-cluster.tsx';
import { hostStates } from './host-states.ts';
import { type RunStore, useReadable } from './use-run.ts';

/** The cluster that a run works on, with how far it is on each host. */
export function RunDrawing({ store }: { readonly store: RunStore }) {
  const draft = useDraft((whole) => whole);
  const states = hostStates(useReadable(store));
  return (
    <div className="run-drawing">
      <Topology cluster={drawnDraft(draft, (name) => states.get(name) ?? 'planned')} />
    </div>
  );
}
