import { SegmentedControl } from '@mantine/core';
import { hardeningOf, hardeningSchema, usualHardening } from '../../../shared/components/chosen.ts';
import { hardeningIn, withHardening } from '../../../shared/spec/draft/hardening.ts';
import { withoutImpossibleRenewal } from '../../../shared/spec/draft/new-draft.ts';
import { Panel } from '../../components/panel.tsx';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { networkWords } from '../../locales/network.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import type { DraftEditing } from '../nodes/field-problems.ts';

/** The level of hardening. A cluster of the first release has none until one is chosen. */
export function Hardening({ draft, edit }: Pick<DraftEditing, 'draft' | 'edit'>) {
  const messages = useWords(networkWords);
  const language = useLanguage();
  const applied = useCluster(({ summary, record }) => (summary.stands ? record?.spec.hardening : usualHardening));
  const level = hardeningIn(draft) ?? applied;
  return (
    <Panel title={messages.hardening}>
      <SegmentedControl
        aria-label={messages.hardening}
        data-field="hardening"
        value={level ?? ''}
        data={hardeningSchema.options.map((value) => ({ value, label: hardeningOf(value)?.name[language] }))}
        onChange={(value) => edit((previous) => withoutImpossibleRenewal(withHardening(previous, hardeningSchema.parse(value))))}
      />
      <p className="quiet hint">{hardeningOf(level)?.about[language]}</p>
    </Panel>
  );
}
