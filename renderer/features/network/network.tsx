import { choiceOf, endpointChoices } from '../../../shared/components/chosen.ts';
import { ComponentFields } from './component-fields.tsx';
import { Button, SegmentedControl, Select } from '@mantine/core';
import { useMemo } from 'react';
import { networkOverlaps } from '../../../shared/preflight/networks.ts';
import { usualAddress } from '../../../shared/spec/draft/document.ts';
import type { Draft } from '../../../shared/spec/draft/draft.ts';
import { plainNetwork } from '../../../shared/spec/draft/lists.ts';
import { lackingForNetwork } from '../../../shared/spec/draft/secret-names.ts';
import type { DraftSpec } from '../../../shared/spec/draft/spec.ts';
import { cidr } from '../../../shared/model/scalars.ts';
import { explainInWindow, type Problem } from '../../../shared/problems/problem.ts';
import { defaultNetworks } from '../../../shared/spec/cluster-spec.ts';
import { fieldsIn } from '../../../shared/spec/form-fields.ts';
import { drawnDraft } from '../../../shared/reports/topology/draft.ts';
import { Panel } from '../../components/panel.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { Screen } from '../../components/screen.tsx';
import { Topology } from '../../components/topology.tsx';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { networkWords } from '../../locales/network.ts';
import { shared } from '../../locales/shared.ts';
import { shell } from '../../locales/shell.ts';
import { useField } from '../../router/use-field.ts';
import { goTo } from '../../router/use-route.tsx';
import type { Hosts } from '../../store/hosts.ts';
import { useCluster, useClusterStore, useDraft, useEdit } from '../../store/use-cluster.tsx';
import { findingsOf } from '../../store/use-spec.ts';
import { useDraftSpec } from '../nodes/field-problems.ts';
import { Advanced } from './advanced.tsx';
import { Applications } from './applications.tsx';
import { DraftText } from './draft-text.tsx';
import { FreeSpace } from './free-space.tsx';
import { isOfNetwork } from './of-network.ts';
import { Registry } from './registry.tsx';
import { ScheduledBackup } from './scheduled-backup.tsx';
import { SaveRequests } from './save-requests.tsx';
import { SettingFields } from './setting-field.tsx';
import { Validity } from './validity.tsx';
import { useFixed } from './use-fixed.ts';
import { WizardActions } from '../../components/wizard-actions.tsx';
import { Hardening } from './hardening.tsx';
import { CniPlugin } from './cni-plugin.tsx';
import { endpointHostsKey } from '../../../shared/spec/endpoint-hosts.ts';

const sources = ['host', 'servers', 'first-master'] as const;

/** The screen for the endpoint, the networks, the directories and the time, with a diagram and checks while typing. */
export function Network() {
  const words = useWords(networkWords);
  const common = useWords(shared);
  const { steps } = useWords(shell);
  useField();
  const { dir } = useClusterStore().getState().summary;
  const draft = useDraft((whole) => whole);
  const edit = useEdit();
  const hosts = useCluster((state) => state.hosts);
  const { made, wrong } = useDraftSpec();
  const lacking = useCluster(({ draft, kept, summary }) => lackingForNetwork(draft, kept, summary.stands).length);
  const fields = [...wrong.keys()].filter((field) => !field.includes('/') && isOfNetwork({ field })).length + lacking;
  const { endpoint, network, time } = draft;
  const language = useLanguage();
  const chosen = choiceOf(endpointChoices, endpoint.kind);
  const put = (change: Readonly<Record<string, string>>) =>
    edit((held) => ({ ...held, endpoint: { ...held.endpoint, ...change } }));
  const overlapping = useOverlaps(network, hosts);
  const atHosts = useEndpointAtHosts(made);
  const { description: fixedKind } = useFixed()('endpoint.kind');
  return (
    <Screen
      title={steps.network}
      lead={words.lead}
      why={fields > 0 ? words.wrong(fields) : undefined}
      actions={
        <WizardActions>
          <Button variant="default" onClick={() => goTo({ page: 'cluster', dir, step: 'nodes' })}>
            {common.back}
          </Button>
          <Button onClick={() => goTo({ page: 'cluster', dir, step: 'checks' })}>{common.next}</Button>
        </WizardActions>
      }
    >
      <Panel title={words.endpoint}>
        <SegmentedControl
          aria-label={words.endpoint}
          data-field="endpoint.kind"
          value={endpoint.kind}
          data={endpointChoices.map(({ id, name }) => ({ value: id, label: name[language] }))}
          onChange={(value) => {
            const { id: kind } = choiceOf(endpointChoices, value);
            edit((held) => ({ ...held, endpoint: { ...held.endpoint, kind } }));
          }}
        />
        {fixedKind !== undefined && <p className="quiet hint">{fixedKind}</p>}
        <div className="fields pairs">
          <DraftText
            label={words.address}
            hint={chosen.addressHint[language]}
            usual={usualAddress(endpoint.kind)}
            value={endpoint.address}
            wrong={wrong}
            at="endpoint.address"
            besides={atHosts}
            change={(address) => put({ address })}
          />
          {chosen.extraHosts && (
            <DraftText
              label={chosen.extraHosts.words.field.label[language]}
              hint={chosen.extraHosts.words.field.hint[language]}
              value={endpoint[endpointHostsKey] ?? ''}
              wrong={wrong}
              at={`endpoint.${endpointHostsKey}`}
              change={(addresses) => put({ [endpointHostsKey]: addresses })}
            />
          )}
          <ComponentFields
            component={chosen}
            advanced={false}
            typed={endpoint}
            wrong={wrong}
            at="endpoint"
            change={(key, to) => put({ [key]: to })}
          />
          <DraftText
            label={words.port}
            usual="6443"
            value={endpoint.port}
            wrong={wrong}
            at="endpoint.port"
            change={(port) => put({ port })}
          />
        </div>
      </Panel>
      <Panel title={words.networks}>
        <div className="fields pairs">
          <SettingFields fields={fieldsIn('networks')} draft={draft} edit={edit} wrong={wrong} />
          <CniPlugin draft={draft} edit={edit} wrong={wrong} />
        </div>
        <ProblemList problems={overlapping.filter(firstOfItsNetwork)} />
        {overlapping.length > 1 && <p className="quiet">{words.overlaps(new Set(overlapping.map(({ host }) => host)).size)}</p>}
      </Panel>
      <Panel title={words.topology}>
        <Topology cluster={drawnDraft(draft, (name) => (hosts.get(name)?.state === 'failed' ? 'unknown' : 'planned'))} />
        <SaveRequests spec={'spec' in made ? made.spec : undefined} />
      </Panel>
      <Panel title={words.storage}>
        <div className="fields pairs">
          <SettingFields fields={fieldsIn('storage')} draft={draft} edit={edit} wrong={wrong} />
        </div>
        <FreeSpace draft={draft} hosts={hosts} />
      </Panel>
      <Panel title={words.time}>
        <div className="fields pairs">
          <Select
            label={words.source}
            data-field="time.source"
            value={time.source}
            data={sources.map((value) => ({ value, label: words.sources[value] }))}
            onChange={(value) =>
              edit((held) => ({ ...held, time: { ...held.time, source: sources.find((source) => source === value) ?? 'host' } }))
            }
          />
          {time.source === 'servers' && (
            <DraftText
              label={words.servers}
              value={time.servers}
              wrong={wrong}
              at="time.servers"
              change={(servers) => edit((held) => ({ ...held, time: { ...held.time, servers } }))}
            />
          )}
        </div>
        <Skew hosts={hosts} />
      </Panel>
      <Validity draft={draft} edit={edit} wrong={wrong} />
      <Hardening draft={draft} edit={edit} />
      <ScheduledBackup draft={draft} edit={edit} wrong={wrong} />
      <Registry draft={draft} edit={edit} wrong={wrong} />
      <Applications draft={draft} edit={edit} wrong={wrong} />
      <Advanced draft={draft} edit={edit} wrong={wrong} />
    </Screen>
  );
}

/** Where the entered networks overlap those of the nodes. Incomplete values are ignored. */
function useOverlaps(typed: Draft['network'], hosts: Hosts) {
  const { podSubnet, serviceSubnet } = typed;
  return useMemo(() => {
    const sound = (text: string, usual: string, none: string) => {
      const meant = plainNetwork(text);
      return meant === '' ? usual : cidr.safeParse(meant).success ? meant : none;
    };
    const network = {
      podSubnet: sound(podSubnet, defaultNetworks.podSubnet, '240.0.0.0/32'),
      serviceSubnet: sound(serviceSubnet, defaultNetworks.serviceSubnet, '240.0.0.0/32'),
    };
    return [...hosts].flatMap(([name, host]) => (host.state === 'known' ? networkOverlaps(network, name, host.facts.cards) : []));
  }, [podSubnet, serviceSubnet, hosts]);
}

/** Findings of the known hosts about the endpoint's address: it is in use, or in another network. */
function useEndpointAtHosts(made: DraftSpec): string | undefined {
  const language = useLanguage();
  const hosts = useCluster((state) => state.hosts);
  const bundle = useCluster((state) => state.bundle);
  const summary = useCluster((state) => state.summary);
  const record = useCluster((state) => state.record);
  const found = useMemo(
    () =>
      'spec' in made
        ? findingsOf(made.spec, { hosts, bundle, summary, record }).findings.find(({ check }) => check === 'endpoint')
        : undefined,
    [made, hosts, bundle, summary, record],
  );
  if (found === undefined) return undefined;
  const said = explainInWindow(found.problem, language);
  return [`${said.what}${language === 'zh' ? '：' : ': '}${said.found}`, found.problem.host ?? ''].filter(Boolean).join(' · ');
}

/** One card for each network of the cluster, since all nodes of a site are usually on the same one. */
const firstOfItsNetwork = ({ params }: Problem, i: number, all: readonly Problem[]): boolean =>
  all.findIndex((other) => other.params['which'] === params['which']) === i;

function Skew({ hosts }: { readonly hosts: Hosts }) {
  const words = useWords(networkWords);
  const skews = [...hosts.values()].flatMap((host) => (host.state === 'known' ? [Math.abs(host.facts.skewMs)] : []));
  return <p className="quiet">{skews.length === 0 ? words.clocksLater : words.skew(Math.max(...skews))}</p>;
}
