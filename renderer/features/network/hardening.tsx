import { SegmentedControl } from '@mantine/core';
import { resolveHardening, hardeningSchema, defaultHardening } from '../../../shared/components/chosen.ts';
import { readDraftHardening, withHardening } from '../../../shared/spec/draft/hardening.ts';
import { withoutImpossibleRenewal } from '../../../shared/spec/draft/new-draft.ts';
import { Panel } from '../../components/panel.tsx';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { networkMessages } from '../../locales/network.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import type { DraftEditing } from '../nodes/field-problems.ts';
import { isClusterDeployed } from '../../store/cluster.ts';

/** The level of hardening. A cluster deployed by Barque's first release has none until one is chosen. */
export function Hardening({ draft, edit }: Pick<DraftEditing, 'draft' | 'edit'>) {
  const messages = useMessages(networkMessages);
  const language = useLanguage();
  const applied = useCluster(({ summary, record }) => (isClusterDeployed(summary) ? record?.spec.hardening : defaultHardening));
  const level = readDraftHardening(draft) ?? applied;
  return (
    <Panel title={messages.hardening}>
      <SegmentedControl
        aria-label={messages.hardening}
        data-field="hardening"
        value={level ?? ''}
        data={hardeningSchema.options.map((value) => ({ value, label: resolveHardening(value)?.name[language] }))}
        onChange={(value) => edit((previous) => withoutImpossibleRenewal(withHardening(previous, hardeningSchema.parse(value))))}
      />
      <p className="quiet hint">{resolveHardening(level)?.about[language]}</p>
      {level === 'strict' && <p className="hint">{messages.noRenewalWhenStrict}</p>}
    </Panel>
  );
}
