import { Button, Checkbox, Modal, Select } from '@mantine/core';
import { Fragment, useState } from 'react';
import { leafGroups, type LeafGroup } from '../../../shared/cluster/certificates/leaf-groups.ts';
import { unsurveyed } from '../../../shared/cluster/certificates/unsurveyed.ts';
import { registryOf } from '../../../shared/components/chosen.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { type Turn, renewalOutline } from '../../../shared/operations/renew/turns.ts';
import { useAction } from '../../api/use-action.ts';
import { ProblemList } from '../../components/problem-card.tsx';
import { clusterWords } from '../../locales/cluster.ts';
import { useWords } from '../../locales/language.tsx';
import { shared } from '../../locales/shared.ts';
import { goTo } from '../../router/use-route.tsx';
import { useCluster, useClusterStore } from '../../store/use-cluster.tsx';
import { useSpec } from '../../store/use-spec.ts';
import type { DialogProps } from '../operations/extensions.ts';
import { renewWords } from './words.ts';

/** Explains a renewal and lets the operator choose certificates. It is shown as a run like any other. */
export function RenewDialog({ flow: { goesOn: isResume }, close }: DialogProps<'renew'>) {
  const messages = useWords(renewWords);
  const common = useWords(shared);
  const { resumeRenewal } = useWords(clusterWords);
  const store = useClusterStore();
  const dir = useCluster(({ summary }) => summary.dir);
  const [selectedGroups, setSelectedGroups] = useState<readonly LeafGroup[]>(leafGroups);
  const [node, setNode] = useState<string | null>(null);
  const draftSpec = useSpec();
  const spec = 'spec' in draftSpec ? draftSpec.spec : undefined;
  const offered = leafGroups.filter((group) => group !== 'registry' || registryOf(spec?.registry).serves !== undefined);
  const steps = spec && outlineRenewal(spec, selectedGroups, node);
  const renew = useAction(async (engine, signal) => {
    const groups = selectedGroups.length < leafGroups.length ? { groups: [...selectedGroups] } : {};
    const nodes = node === null ? {} : { nodes: [node] };
    await engine['certificates.renew']({ dir, ...(isResume ? {} : { ...groups, ...nodes }) }, signal);
    await store.getState().refresh();
    close();
    goTo({ page: 'cluster', dir, step: 'deploy' });
  });
  return (
    <Modal opened onClose={close} title={messages.title} size="lg" closeButtonProps={{ 'aria-label': common.close }}>
      <div className="stack">
        <p>{messages.lead}</p>
        {!isResume && spec !== undefined && (
          <Select
            label={messages.nodes}
            placeholder={messages.allNodes}
            clearable
            value={node}
            data={spec.nodes.map(({ name }) => name)}
            onChange={setNode}
          />
        )}
        {!isResume && (
          <fieldset className="stack plain-set">
            <legend>{messages.certificates}</legend>
            <div className="buttons">
              {offered.map((group) => (
                <Checkbox
                  key={group}
                  label={messages.groups[group]}
                  checked={selectedGroups.includes(group)}
                  onChange={({ currentTarget: { checked } }) =>
                    setSelectedGroups(leafGroups.filter((one) => (one === group ? checked : selectedGroups.includes(one))))
                  }
                />
              ))}
            </div>
          </fieldset>
        )}
        {!isResume && steps !== undefined && <RenewalOutline turns={steps} />}
        <ProblemList problems={renew.problems} />
        <div className="dialog-actions">
          <Button variant="default" onClick={close}>
            {common.cancel}
          </Button>
          <Button
            disabled={!isResume && (selectedGroups.length === 0 || steps?.length === 0)}
            loading={renew.busy}
            onClick={() => renew.run()}
          >
            {isResume ? resumeRenewal : messages.confirm}
          </Button>
        </div>
      </div>
    </Modal>
  );
}

const outlineRenewal = (spec: ClusterSpec, groups: readonly LeafGroup[], node: string | null): Turn[] =>
  renewalOutline(unsurveyed(spec), { groups, nodes: node === null ? spec.nodes.map(({ name }) => name) : [node] });

/** The maximum number of host names that are listed. */
const maxListedHosts = 4;
const abbreviate = (hosts: readonly string[]): readonly string[] =>
  hosts.length <= maxListedHosts ? hosts : [hosts[0] ?? '', '…', `${hosts.at(-1) ?? ''} (${hosts.length})`];

/** What the renewal will change on each host, shown before it starts. */
function RenewalOutline({ turns: steps }: { readonly turns: readonly Turn[] }) {
  const messages = useWords(renewWords);
  if (steps.length === 0) return <p role="status">{messages.nothingToRenew}</p>;
  return (
    <table className="plain" aria-label={messages.outline}>
      <thead>
        <tr>
          <th>{messages.hosts}</th>
          <th className="right whole">{messages.newCertificates}</th>
          <th>{messages.restarts}</th>
        </tr>
      </thead>
      <tbody>
        {steps.map(({ hosts, certificates, restarts }) => (
          <tr key={hosts.join()}>
            <td>{hosts.length === 0 ? messages.workspace : <Names names={abbreviate(hosts)} />}</td>
            <td className="right number">{certificates}</td>
            <td>{restarts.length === 0 ? '–' : <Names names={restarts.map((unit) => unit.replace(/\.service$/, ''))} />}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** Names in a list, without line breaks inside them. */
const Names = ({ names }: { readonly names: readonly string[] }) =>
  names.map((name, index) => (
    <Fragment key={name}>
      <span className="mono whole">
        {name}
        {index < names.length - 1 && ','}
      </span>{' '}
    </Fragment>
  ));
