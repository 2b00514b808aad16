import { Button, MultiSelect } from '@mantine/core';
import { useState } from 'react';
import { nameAt } from '../../../shared/operations/backup/backup.ts';
import { maintenanceActions } from '../../../shared/operations/node-maintenance/request.ts';
import type { OperationRequest } from '../../../shared/operations/requests.ts';
import { Panel } from '../../components/panel.tsx';
import { useWords } from '../../locales/language.tsx';
import { maintenanceWords } from '../../locales/maintenance.ts';

/** Cordons, drains, uncordons and reboots the chosen nodes. */
export function MaintenancePanel({
  names,
  begin,
}: {
  readonly names: readonly string[];
  readonly begin: (request: OperationRequest) => void;
}) {
  const words = useWords(maintenanceWords);
  const [nodes, setNodes] = useState<string[]>([]);
  return (
    <Panel title={words.maintenance}>
      <div className="stack">
        <MultiSelect label={words.nodes} data={names} value={nodes} onChange={setNodes} searchable />
        <div className="buttons">
          {maintenanceActions.map((action) => (
            <Button
              key={action}
              size="xs"
              variant="default"
              disabled={nodes.length === 0}
              onClick={() => begin({ operation: 'node-maintenance', action, nodes })}
            >
              {words[action]}
            </Button>
          ))}
          <Button size="xs" variant="default" onClick={() => begin({ operation: 'reboot', ordered: nameAt(new Date()), nodes })}>
            {nodes.length === 0 ? words.rebootAll : words.reboot}
          </Button>
        </div>
      </div>
    </Panel>
  );
}
