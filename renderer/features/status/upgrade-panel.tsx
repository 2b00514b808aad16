import { Button, TagsInput, TextInput } from '@mantine/core';
import { useState } from 'react';
import { upgradeBundleOf } from '../../../shared/bundle/practice/practice.ts';
import { type ClusterStatus, supportOf } from '../../../shared/cluster/status.ts';
import type { OperationRequest } from '../../../shared/operations/requests.ts';
import { Panel } from '../../components/panel.tsx';
import { BrowseButton } from '../../components/path-picker.tsx';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { maintenanceWords } from '../../locales/maintenance.ts';
import { offerOf } from '../../locales/operations.ts';
import { useCluster, useDraft } from '../../store/use-cluster.tsx';
import { mostServices, serviceName } from '../../../shared/operations/monitor-fields.ts';

/** How long the cluster's version is supported, and the bundle to upgrade it with. */
export function UpgradePanel({
  status,
  begin,
}: {
  readonly status: ClusterStatus;
  readonly begin: (request: OperationRequest) => void;
}) {
  const words = useWords(maintenanceWords);
  const language = useLanguage();
  const practice = useCluster(({ summary }) => summary.practice);
  const present = useDraft((draft) => draft.bundle);
  const [bundle, setBundle] = useState(practice ? upgradeBundleOf(present) : '');
  const [services, setServices] = useState<string[]>([]);
  const isWrong = services.some((name) => !serviceName.safeParse(name).success);
  const support = supportOf(status);
  return (
    <Panel title={words.upgrade}>
      <div className="stack">
        {support && <p>{(support.hasEnded ? words.supportEnded : words.supported)(support.version, support.until)}</p>}
        <TextInput
          label={words.bundle}
          description={words.bundleHint}
          value={bundle}
          onChange={(event) => setBundle(event.currentTarget.value)}
        />
        {!practice && (
          <TagsInput
            label={words.services}
            description={words.servicesHint}
            error={isWrong && words.servicesWrong}
            maxTags={mostServices}
            value={services}
            onChange={setServices}
          />
        )}
        <div className="buttons">
          <BrowseButton size="xs" title={words.bundle} wanted="bundle" choose={setBundle} />
          <Button
            size="xs"
            variant="default"
            disabled={bundle.trim() === '' || isWrong}
            onClick={() => begin({ operation: 'upgrade', bundle: bundle.trim(), accepted: [], services })}
          >
            {offerOf('upgrade', language)}
          </Button>
        </div>
      </div>
    </Panel>
  );
}
