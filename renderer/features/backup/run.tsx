import type { RunName } from '../../../shared/operations/requests.ts';
import { useCall } from '../../api/use-call.ts';
import { bytes } from '../../locales/format.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { useCluster } from '../../store/use-cluster.tsx';
import type { RunExtension } from '../operations/extensions.ts';
import { backupWords } from './words.ts';

export const backUpRun: RunExtension = { Result: SavedBackup };

/** The size and the path of the backup that a run has made. */
function SavedBackup({ run: { backup } }: { readonly run: RunName }) {
  const words = useWords(backupWords);
  const language = useLanguage();
  const dir = useCluster(({ summary }) => summary.dir);
  const [backups] = useCall(`${dir} ${backup ?? ''}`, async (engine, signal) =>
    backup === undefined ? [] : engine['backups.list']({ dir }, signal),
  );
  const made = backups.state === 'answered' ? backups.answer.find(({ name }) => name === backup) : undefined;
  if (made === undefined) return null;
  return (
    <p className="banner ok" role="status">
      <span>
        {words.saved(bytes(made.size, language), made.tested)} <code className="long">{made.path}</code>
      </span>
    </p>
  );
}
