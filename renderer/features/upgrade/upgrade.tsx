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
  const messages = useWords(consoleWords);
  const isPaused = useCluster(({ summary }) => summary.condition?.kind === 'upgrade-paused');
  return (
    <Screen title={title}>
      {isPaused && (
        <div className="banner warn" role="status">
          <span>{messages.advice['resume-upgrade']('')}</span>
          <ResumeUpgrade variant="filled" />
        </div>
      )}
      <WithStatus>{(status) => <Versions status={status} />}</WithStatus>
      <Target variant={isPaused ? 'default' : 'filled'} />
    </Screen>
  );
}

function Versions({ status }: { readonly status: ClusterStatus }) {
  const messages = useWords(upgradeWords);
  const support = supportOf(status);
  const countVersions = (versions: readonly string[]): string =>
    [...new Set(versions)].map((version) => `${version} × ${versions.filter((one) => one === version).length}`).join(', ') || '–';
  return (
    <Panel title={messages.versions}>
      <div className="stack">
        <dl className="facts">
          <div>
            <dt>kubelet</dt>
            <dd className="mono">{countVersions((status.nodes ?? []).map(({ version }) => version))}</dd>
          </div>
          <div>
            <dt>etcd</dt>
            <dd className="mono">
              {countVersions(status.etcd.flatMap((member) => ('version' in member ? member.version : [])))}
            </dd>
          </div>
        </dl>
        {support && <p>{(support.hasEnded ? messages.supportEnded : messages.supported)(support.version, support.until)}</p>}
      </div>
    </Panel>
  );
}

function Target({ variant }: { readonly variant: 'filled' | 'default' }) {
  const messages = useWords(upgradeWords);
  const language = useLanguage();
  const practice = useCluster(({ summary }) => summary.practice);
  const currentBundle = useDraft((draft) => draft.bundle);
  const [bundle, setBundle] = useState(practice ? upgradeBundleOf(currentBundle) : '');
  const [services, setServices] = useState<string[]>([]);
  return (
    <Panel title={messages.target}>
      <div className="stack">
        <TextInput
          label={messages.bundle}
          description={messages.bundleHint}
          value={bundle}
          onChange={(event) => setBundle(event.currentTarget.value)}
        />
        {!practice && <ServicesInput value={services} onChange={setServices} />}
        <div className="buttons">
          <BrowseButton size="xs" title={messages.bundle} wanted="bundle" choose={setBundle} />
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
