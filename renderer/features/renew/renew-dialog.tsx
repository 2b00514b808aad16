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
export function RenewDialog({ flow: { goesOn }, close }: DialogProps<'renew'>) {
  const words = useWords(renewWords);
  const common = useWords(shared);
  const { goOnRenewing } = useWords(clusterWords);
  const store = useClusterStore();
  const dir = useCluster(({ summary }) => summary.dir);
  const [chosen, setChosen] = useState<readonly LeafGroup[]>(leafGroups);
  const [on, setOn] = useState<string | null>(null);
  const drafted = useSpec();
  const spec = 'spec' in drafted ? drafted.spec : undefined;
  const offered = leafGroups.filter((group) => group !== 'registry' || registryOf(spec?.registry).serves !== undefined);
  const turns = spec && touched(spec, chosen, on);
  const renew = useAction(async (engine, signal) => {
    const groups = chosen.length < leafGroups.length ? { groups: [...chosen] } : {};
    const nodes = on === null ? {} : { nodes: [on] };
    await engine['certificates.renew']({ dir, ...(goesOn ? {} : { ...groups, ...nodes }) }, signal);
    await store.getState().refresh();
    close();
    goTo({ page: 'cluster', dir, step: 'deploy' });
  });
  return (
    <Modal opened onClose={close} title={words.title} size="lg" closeButtonProps={{ 'aria-label': common.close }}>
      <div className="stack">
        <p>{words.lead}</p>
        {!goesOn && spec !== undefined && (
          <Select
            label={words.nodes}
            placeholder={words.allNodes}
            clearable
            value={on}
            data={spec.nodes.map(({ name }) => name)}
            onChange={setOn}
          />
        )}
        {!goesOn && (
          <fieldset className="stack plain-set">
            <legend>{words.certificates}</legend>
            <div className="buttons">
              {offered.map((group) => (
                <Checkbox
                  key={group}
                  label={words.groups[group]}
                  checked={chosen.includes(group)}
                  onChange={({ currentTarget: { checked } }) =>
                    setChosen(leafGroups.filter((one) => (one === group ? checked : chosen.includes(one))))
                  }
                />
              ))}
            </div>
          </fieldset>
        )}
        {!goesOn && turns !== undefined && <Touched turns={turns} />}
        <ProblemList problems={renew.problems} />
        <div className="dialog-actions">
          <Button variant="default" onClick={close}>
            {common.cancel}
          </Button>
          <Button
            disabled={!goesOn && (chosen.length === 0 || turns?.length === 0)}
            loading={renew.busy}
            onClick={() => renew.run()}
          >
            {goesOn ? goOnRenewing : words.confirm}
          </Button>
        </div>
      </div>
    </Modal>
  );
}

const touched = (spec: ClusterSpec, groups: readonly LeafGroup[], on: string | null): Turn[] =>
  renewalOutline(unsurveyed(spec), { groups, nodes: on === null ? spec.nodes.map(({ name }) => name) : [on] });

/** The largest number of host names that are listed. */
const most = 4;
const inShort = (hosts: readonly string[]): readonly string[] =>
  hosts.length <= most ? hosts : [hosts[0] ?? '', '…', `${hosts.at(-1) ?? ''} (${hosts.length})`];

/** What the renewal will change on each host, shown before it starts. */
function Touched({ turns }: { readonly turns: readonly Turn[] }) {
  const words = useWords(renewWords);
  if (turns.length === 0) return <p role="status">{words.touchesNothing}</p>;
  return (
    <table className="plain" aria-label={words.touches}>
      <thead>
        <tr>
          <th>{words.hosts}</th>
          <th className="right whole">{words.newOnes}</th>
          <th>{words.restarts}</th>
        </tr>
      </thead>
      <tbody>
        {turns.map(({ hosts, certificates, restarts }) => (
          <tr key={hosts.join()}>
            <td>{hosts.length === 0 ? words.ownPlace : <Names names={inShort(hosts)} />}</td>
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
