import { Checkbox, NativeSelect } from '@mantine/core';
import { useState } from 'react';
import { faultsFor } from '../../../shared/operations/drill/faults.ts';
import { faultWords, type TimedFault } from '../../../shared/plan/resources/fault.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { useCall } from '../../api/use-call.ts';
import { Panel } from '../../components/panel.tsx';
import { Screen } from '../../components/screen.tsx';
import { areServices, ServicesInput } from '../../components/services-input.tsx';
import { Answer, Blank } from '../../components/states.tsx';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { offerOf } from '../../locales/operations.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import { FlowButton } from '../console/flow-button.tsx';
import { DrillResults } from './results.tsx';
import { drillPage } from './page.ts';
import { drillPageWords } from './words.ts';

/** The choice of faults for a failover drill, and the result of the latest. */
export function Drill() {
  const title = useWords(drillPage.title);
  const words = useWords(drillPageWords);
  const { dir, run, practice } = useCluster(({ summary }) => summary);
  const spec = useCluster(({ record }) => record?.spec);
  const [runs, again] = useCall(`${dir} ${run?.id ?? ''}`, (engine, signal) => engine['runs.list']({ dir }, signal));
  return (
    <Screen title={title} lead={words.lead}>
      {practice && (
        <p className="banner" role="status">
          {words.practice}
        </p>
      )}
      {spec && <Choice spec={spec} disabled={practice} />}
      <Answer of={runs} again={again}>
        {(list) => {
          const latest = list.find(({ operation }) => operation === 'drill');
          return latest ? <DrillResults key={latest.id} dir={dir} id={latest.id} /> : <Blank title={words.none} />;
        }}
      </Answer>
    </Screen>
  );
}

const hostFaults = ['none', 'reboot', 'unplug'] as const;

function Choice({ spec, disabled }: { readonly spec: ClusterSpec; readonly disabled: boolean }) {
  const words = useWords(drillPageWords);
  const language = useLanguage();
  const [without, setWithout] = useState<readonly TimedFault[]>([]);
  const [hostFault, setHostFault] = useState<(typeof hostFaults)[number]>('none');
  const [host, setHost] = useState(spec.nodes[0]?.name ?? '');
  const [services, setServices] = useState<string[]>([]);
  const possible = faultsFor(spec);
  const faults = possible.filter((fault) => !without.includes(fault));
  return (
    <Panel title={words.faults}>
      <div className="stack">
        <div className="stack">
          {possible.map((fault) => (
            <Checkbox
              key={fault}
              label={faultWords[fault][language]}
              checked={faults.includes(fault)}
              onChange={({ currentTarget: { checked } }) =>
                setWithout(checked ? without.filter((one) => one !== fault) : [...without, fault])
              }
            />
          ))}
        </div>
        <div className="buttons">
          <NativeSelect
            label={words.wholeHost}
            data={hostFaults.map((value) => ({ value, label: words.hostFaults[value] }))}
            value={hostFault}
            onChange={({ currentTarget: { value } }) => setHostFault(hostFaults.find((one) => one === value) ?? 'none')}
          />
          {hostFault !== 'none' && (
            <NativeSelect
              label={words.host}
              data={spec.nodes.map(({ name }) => name)}
              value={host}
              onChange={(event) => setHost(event.currentTarget.value)}
            />
          )}
        </div>
        <ServicesInput value={services} onChange={setServices} />
        <div className="buttons">
          <FlowButton
            variant="filled"
            disabled={disabled || !areServices(services) || (faults.length === 0 && hostFault === 'none')}
            flow={(ordered) => ({
              operation: 'drill',
              ordered,
              faults,
              services,
              ...(hostFault !== 'none' && { [hostFault]: host }),
            })}
          >
            {offerOf('drill', language)}
          </FlowButton>
        </div>
      </div>
    </Panel>
  );
}
