import { Button } from '@mantine/core';
import { hardeningOf } from '../../../shared/components/chosen.ts';
import { useCall } from '../../api/use-call.ts';
import { Panel } from '../../components/panel.tsx';
import { Screen } from '../../components/screen.tsx';
import { consoleWords } from '../../locales/console.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { networkWords } from '../../locales/network.ts';
import { consolePages } from '../../router/console-pages.ts';
import { hashOf } from '../../router/route.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import { VaultPanel } from '../cluster/vault-panel.tsx';
import { ScanPanel } from './scan-panel.tsx';

/** The vault, and of a deployed cluster its hardening and the benchmark. */
export function Security() {
  const title = useWords(consolePages.security.title);
  const words = useWords(consoleWords);
  const named = useWords(networkWords);
  const language = useLanguage();
  const { dir, stands } = useCluster(({ summary }) => summary);
  const hardening = hardeningOf(useCluster(({ record }) => record?.spec.hardening));
  const [vault, again] = useCall(dir, (engine, signal) => engine['vault.status']({ dir }, signal));
  return (
    <Screen title={title}>
      <VaultPanel dir={dir} status={vault} again={again} />
      {stands && (
        <>
          <Panel
            title={named.hardening}
            aside={
              <Button
                size="xs"
                variant="default"
                component="a"
                href={hashOf({ page: 'cluster', dir, step: 'network', field: 'hardening' })}
              >
                {words.changeHardening}
              </Button>
            }
          >
            <p>
              <strong>{hardening?.name[language] ?? words.noHardening}</strong>{' '}
              <span className="quiet">{hardening?.about[language]}</span>
            </p>
          </Panel>
          <ScanPanel />
        </>
      )}
    </Screen>
  );
}
