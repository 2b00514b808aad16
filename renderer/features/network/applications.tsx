import { Checkbox } from '@mantine/core';
import { applicationsIn } from '../../../shared/draft/applications.ts';
import { Panel } from '../../components/panel.tsx';
import { useWords } from '../../locales/language.tsx';
import { networkWords } from '../../locales/network.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import type { DraftEditing } from './draft-editing.ts';

/** What the cluster gets of the manifests and charts in the package. They are applied in the order of the package. */
export function Applications({ draft, edit }: Pick<DraftEditing, 'draft' | 'edit'>) {
  const words = useWords(networkWords);
  const bundle = useCluster((state) => state.bundle);
  const { applications: chosen = [] } = draft;
  const offered = bundle.state === 'open' ? applicationsIn(bundle.manifest) : [];
  // one that only an earlier package had can still be taken away
  const all = [...new Set([...offered, ...chosen])];
  if (all.length === 0) return null;
  const choose = (name: string, wanted: boolean) =>
    edit((held) => ({
      ...held,
      applications: all.filter((one) => (one === name ? wanted : held.applications?.includes(one))),
    }));
  return (
    <Panel title={words.applications}>
      <div className="fields">
        {all.map((name) => (
          <Checkbox
            key={name}
            label={name}
            checked={chosen.includes(name)}
            onChange={({ currentTarget: { checked } }) => choose(name, checked)}
          />
        ))}
      </div>
      <p className="quiet hint">{words.applicationsMean}</p>
    </Panel>
  );
}
