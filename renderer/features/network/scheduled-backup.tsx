import { Select } from '@mantine/core';
import { backup as schema } from '../../../shared/spec/cluster-spec.ts';
import { Panel } from '../../components/panel.tsx';
import { useWords } from '../../locales/language.tsx';
import { networkWords } from '../../locales/network.ts';
import type { DraftEditing } from './draft-editing.ts';
import { DraftText } from './draft-text.tsx';

const intervals = schema.shape.interval.unwrap().options;

/** How often the masters make a backup by themselves, and how many they keep. */
export function ScheduledBackup({ draft, edit, wrong }: DraftEditing) {
  const words = useWords(networkWords);
  const backup = draft.backup ?? { interval: '', retention: '' };
  const put = (change: Partial<typeof backup>) => edit((held) => ({ ...held, backup: { ...backup, ...change } }));
  const isOn = backup.interval !== '';
  return (
    <Panel title={words.backup}>
      <div className="fields pairs">
        <Select
          label={words.interval}
          data-field="backup.interval"
          value={backup.interval}
          data={[
            { value: '', label: words.never },
            ...intervals.map((value) => ({ value, label: words.everyHours(Number(value.replace('h', ''))) })),
          ]}
          onChange={(interval) => put({ interval: interval ?? '' })}
        />
        {isOn && (
          <DraftText
            label={words.retention}
            usual="14"
            value={backup.retention}
            wrong={wrong}
            at="backup.retention"
            change={(retention) => put({ retention })}
          />
        )}
      </div>
      {isOn && <p className="quiet">{words.backupMeans}</p>}
    </Panel>
  );
}
