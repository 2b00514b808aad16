import { Button, Modal, Select } from '@mantine/core';
import { useState } from 'react';
import { practiceFaults, type PracticeFault } from '../../shared/contract/practice.ts';
import { useAction } from '../api/use-action.ts';
import { useCall } from '../api/use-call.ts';
import { ProblemList } from '../components/problem-card.tsx';
import { QueryResult } from '../components/states.tsx';
import { runPageMessages } from '../locales/run.ts';
import { useMessages } from '../locales/language.tsx';
import { useCluster } from '../store/use-cluster.tsx';
import { usePracticeHosts } from '../components/practice-hosts.tsx';

/** A button and dialog to inject and clear faults. Shown on every screen of a practice cluster, whose hosts are simulated. */
export function PracticeFaults() {
  const messages = useMessages(runPageMessages);
  const [opened, setOpened] = useState(false);
  return (
    <>
      <button type="button" className="faults-open" onClick={() => setOpened(true)}>
        {messages.openFaultsDialog}
      </button>
      <Modal opened={opened} onClose={() => setOpened(false)} title={messages.faultsTitle} size="lg">
        <Faults />
      </Modal>
    </>
  );
}

const clearFaultCall = 'practice.mend';

function Faults() {
  const messages = useMessages(runPageMessages);
  const { dir } = useCluster((state) => state.summary);
  const names = usePracticeHosts().map(({ name }) => name);
  const [selectedHost, setHost] = useState<string | undefined>(undefined);
  const host = selectedHost ?? names[0] ?? '';
  const [fault, setFault] = useState<PracticeFault>('join-fails');
  const [list, refetch] = useCall(dir, (engine, signal) => engine['practice.faults']({ dir }, signal));
  const change = useAction(
    async (engine, signal, call: 'practice.inject' | typeof clearFaultCall, hostName: string, faultKind: PracticeFault) => {
      await engine[call]({ dir, host: hostName, fault: faultKind }, signal);
      refetch();
    },
  );
  return (
    <div className="stack">
      <p className="quiet">{messages.faultsLead}</p>
      <div className="path-field">
        <Select
          label={messages.fault}
          value={fault}
          onChange={(value) => setFault(value ?? 'join-fails')}
          data={practiceFaults.map((value) => ({ value, label: messages.faults[value] }))}
        />
        <Select label={messages.host} searchable value={host} onChange={(value) => setHost(value ?? '')} data={names} />
        <Button disabled={host === ''} loading={change.busy} onClick={() => change.run('practice.inject', host, fault)}>
          {messages.inject}
        </Button>
      </div>
      <ProblemList problems={change.problems} />
      <QueryResult query={list} onRetry={refetch}>
        {(faults) =>
          faults.length === 0 ? (
            <p className="quiet">{messages.noFaults}</p>
          ) : (
            <table className="plain">
              <tbody>
                {faults.map(({ shows: newCredential, ...active }) => (
                  <tr key={`${active.host} ${active.fault}`}>
                    <td className="mono">{active.host}</td>
                    <td>
                      {messages.faults[active.fault]}
                      {newCredential !== undefined && (
                        <small className="shows">
                          {active.fault === 'wrong-password' ? messages.newPassword : messages.newHostKey}{' '}
                          <code>{newCredential}</code>
                        </small>
                      )}
                    </td>
                    <td className="right">
                      <Button
                        size="compact-xs"
                        variant="default"
                        onClick={() => change.run(clearFaultCall, active.host, active.fault)}
                      >
                        {messages.clearFault}
                      </Button>
                    </td>
                  </tr>
                ))}
              </tbody>
            </table>
          )
        }
      </QueryResult>
    </div>
  );
}
