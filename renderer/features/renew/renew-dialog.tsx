import { Button, Checkbox, Modal, Select } from '@mantine/core';
import { Fragment, useState } from 'react';
import { leafGroups, type LeafGroup } from '../../../shared/cluster/certificates/leaf-groups.ts';
import { clusterFromSpec } from '../../../shared/cluster/certificates/cluster-from-spec.ts';
import { resolveRegistry } from '../../../shared/components/chosen.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { type RenewalHostGroup, renewalOutline } from '../../../shared/operations/renew/outline.ts';
import { useAction } from '../../api/use-action.ts';
import { ProblemList } from '../../components/problem-card.tsx';
import { clusterMessages } from '../../locales/cluster.ts';
import { useMessages } from '../../locales/language.tsx';
import { commonMessages } from '../../locales/shared.ts';
import { goTo } from '../../router/use-route.tsx';
import { useCluster, useClusterStore } from '../../store/use-cluster.tsx';
import { useSpec } from '../../store/use-spec.ts';
import type { DialogProps } from '../operations/extensions.ts';
import { renewDialogMessages } from './words.ts';
import { renewalImpact } from '../../../shared/operations/renew/impact.ts';
import { ImpactSummary } from '../../components/impact.tsx';
import { useLiveStatus } from '../../store/use-live-status.ts';
import { wantsMember } from '../../../shared/spec/roles.ts';

/** Explains a renewal and lets the user choose certificates. Its progress is shown on the deployment page. */
export function RenewDialog({ dialogRequest: { isResume }, close }: DialogProps<'renew'>) {
  const messages = useMessages(renewDialogMessages);
  const common = useMessages(commonMessages);
  const { resumeRenewal } = useMessages(clusterMessages);
  const store = useClusterStore();
  const dir = useCluster(({ summary }) => summary.dir);
  const [selectedGroups, setSelectedGroups] = useState<readonly LeafGroup[]>(leafGroups);
  const [node, setNode] = useState<string | null>(null);
  const draftSpec = useSpec();
  const spec = 'spec' in draftSpec ? draftSpec.spec : undefined;
  // the registry has a certificate to renew only if the masters run it
  const renewableGroups = leafGroups.filter((group) => group !== 'registry' || resolveRegistry(spec?.registry).tls !== undefined);
  const steps = spec && outlineRenewal(spec, selectedGroups, node);
  const masters = spec?.nodes.filter(({ roles }) => roles.includes('master')).map(({ name }) => name) ?? [];
  const etcdHosts = spec?.nodes.filter((one) => wantsMember(spec, one)).map(({ name }) => name) ?? [];
  const updatedMasters = masters.filter((name) => steps?.some(({ hosts }) => hosts.includes(name)));
  const status = useLiveStatus().snapshot?.status;
  // the masters reject each other once the serving certificate of an API server or etcd member has expired
  const isAllAtOnce =
    status?.state.kind === 'locked-out' ||
    (status?.health?.findings ?? []).some(
      ({ problem: { code, params } }) =>
        code === 'health.certificate-expired' && /\/(api)?server\.crt$/.test(String(params['path'])),
    );
  const renew = useAction(async (engine, signal) => {
    const groups = selectedGroups.length < leafGroups.length ? { groups: [...selectedGroups] } : {};
    const nodes = node === null ? {} : { nodes: [node] };
    await engine['certificates.renew']({ dir, ...(isResume ? {} : { ...groups, ...nodes }) }, signal);
    await store.getState().refresh();
    close();
    goTo({ page: 'cluster', dir, step: 'deploy' });
  });
  return (
    <Modal opened onClose={close} title={messages.title} size="xl">
      <div className="stack">
        <ImpactSummary impact={renewalImpact({ masters, etcdHosts, isAllAtOnce }, updatedMasters.length)} />
        <p className="quiet">{messages.lead}</p>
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
              {renewableGroups.map((group) => (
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
        {!isResume && steps !== undefined && <RenewalOutline steps={steps} />}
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

const outlineRenewal = (spec: ClusterSpec, groups: readonly LeafGroup[], node: string | null): RenewalHostGroup[] =>
  renewalOutline(clusterFromSpec(spec), { groups, nodes: node === null ? spec.nodes.map(({ name }) => name) : [node] });

/** The maximum number of host names that are listed. */
const maxListedHosts = 4;
const abbreviate = (hosts: readonly string[]): readonly string[] =>
  hosts.length <= maxListedHosts ? hosts : [hosts[0] ?? '', '…', `${hosts.at(-1) ?? ''} (${hosts.length})`];

/** What the renewal will change on each host, shown before it starts. */
function RenewalOutline({ steps }: { readonly steps: readonly RenewalHostGroup[] }) {
  const messages = useMessages(renewDialogMessages);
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
