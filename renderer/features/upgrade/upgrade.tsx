import { TextInput } from '@mantine/core';
import { useState } from 'react';
import { upgradeBundleOf } from '../../../shared/bundle/practice/practice.ts';
import { type ClusterStatus, supportOf } from '../../../shared/cluster/status.ts';
import { Panel } from '../../components/panel.tsx';
import { BrowseButton } from '../../components/path-picker.tsx';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { offerOf } from '../../locales/operations.ts';
import { useCluster, useDraft } from '../../store/use-cluster.tsx';
import { Screen } from '../../components/screen.tsx';
import { consoleWords } from '../../locales/console.ts';
import { FlowButton } from '../console/flow-button.tsx';
import { ResumeUpgrade } from '../console/resume-upgrade.tsx';
import { WithStatus } from '../console/with-status.tsx';
import { areServices, ServicesInput } from '../../components/services-input.tsx';
import { upgradePage } from './page.ts';
import { upgradeWords } from './words.ts';

/** The versions that the nodes run, how long they are supported, and the bundle to upgrade them with. */
export function Upgrade() {
  const title = useWords(upgradePage.title);
  const words = useWords(consoleWords);
  const isPaused = useCluster(({ summary }) => summary.condition?.kind === 'upgrade-paused');
  return (
    <Screen title={title}>
      {isPaused && (
        <div className="banner warn" role="status">
          <span>{words.advice['resume-upgrade']('')}</span>
          <ResumeUpgrade variant="filled" />
        </div>
      )}
      <WithStatus>{(status) => <Versions status={status} />}</WithStatus>
      <Target variant={isPaused ? 'default' : 'filled'} />
    </Screen>
  );
}

function Versions({ status }: { readonly status: ClusterStatus }) {
  const words = useWords(upgradeWords);
  const support = supportOf(status);
  const counted = (versions: readonly string[]): string =>
    [...new Set(versions)].map((version) => `${version} × ${versions.filter((one) => one === version).length}`).join(', ') || '–';
  return (
    <Panel title={words.versions}>
      <div className="stack">
        <dl className="facts">
          <div>
            <dt>kubelet</dt>
            <dd className="mono">{counted((status.nodes ?? []).map(({ version }) => version))}</dd>
          </div>
          <div>
            <dt>etcd</dt>
            <dd className="mono">{counted(status.etcd.flatMap((member) => ('version' in member ? member.version : [])))}</dd>
          </div>
        </dl>
        {support && <p>{(support.hasEnded ? words.supportEnded : words.supported)(support.version, support.until)}</p>}
      </div>
    </Panel>
  );
}

function Target({ variant }: { readonly variant: 'filled' | 'default' }) {
  const words = useWords(upgradeWords);
  const language = useLanguage();
  const practice = useCluster(({ summary }) => summary.practice);
  const present = useDraft((draft) => draft.bundle);
  const [bundle, setBundle] = useState(practice ? upgradeBundleOf(present) : '');
  const [services, setServices] = useState<string[]>([]);
  return (
    <Panel title={words.target}>
      <div className="stack">
        <TextInput
          label={words.bundle}
          description={words.bundleHint}
          value={bundle}
          onChange={(event) => setBundle(event.currentTarget.value)}
        />
        {!practice && <ServicesInput value={services} onChange={setServices} />}
        <div className="buttons">
          <BrowseButton size="xs" title={words.bundle} wanted="bundle" choose={setBundle} />
          <FlowButton
            variant={variant}
            disabled={bundle.trim() === '' || !areServices(services)}
            flow={() => ({ operation: 'upgrade', bundle: bundle.trim(), accepted: [], services })}
          >
            {offerOf('upgrade', language)}
          </FlowButton>
        </div>
      </div>
    </Panel>
  );
}
