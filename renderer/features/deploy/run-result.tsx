import { Button } from '@mantine/core';
import type { RunName } from '../../../shared/operations/requests.ts';
import { useCall } from '../../api/use-call.ts';
import { consoleWords } from '../../locales/console.ts';
import { bytes } from '../../locales/format.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { hashOf, type ScreenName } from '../../router/route.ts';
import { useCluster } from '../../store/use-cluster.tsx';

type Next = Extract<ScreenName, 'hand-over' | 'confirm' | 'node-status' | 'backups' | 'certificates' | 'drill'> | 'overview';

/** The page that follows a successful run. */
export function nextAfter({ operation = 'deploy', variant, nodes = [] }: RunName): Next {
  // a host has yet to join
  if (variant === 'clean' || (operation === 'leave' && variant === 'replace')) return 'confirm';
  if (operation === 'deploy' && variant === undefined) return 'hand-over';
  if (operation === 'back-up' || operation === 'reset') return 'backups';
  if (operation === 'drill') return 'drill';
  if (operation === 'renew') return 'certificates';
  return nodes.length > 0 && variant !== 'replace' ? 'node-status' : 'overview';
}

export function NextStep({ run }: { readonly run: RunName }) {
  const words = useWords(consoleWords).next;
  const dir = useCluster(({ summary }) => summary.dir);
  const next = nextAfter(run);
  return (
    <Button component="a" href={hashOf({ page: 'cluster', dir, step: next === 'overview' ? undefined : next })}>
      {words[next]}
    </Button>
  );
}

/** What a successful run has left: its backup, or what remains to be done. */
export function RunResult({
  run: { operation, variant, backup },
  isLatest,
}: {
  readonly run: RunName;
  readonly isLatest: boolean;
}) {
  const words = useWords(consoleWords).results;
  const language = useLanguage();
  const dir = useCluster(({ summary }) => summary.dir);
  const [backups] = useCall(`${dir} ${backup ?? ''}`, async (engine, signal) =>
    backup === undefined ? [] : engine['backups.list']({ dir }, signal),
  );
  const made = backups.state === 'answered' ? backups.answer.find(({ name }) => name === backup) : undefined;
  if (made)
    return (
      <p className="banner ok" role="status">
        <span>
          {words.backup(bytes(made.size, language), made.tested)} <code className="long">{made.path}</code>
        </span>
      </p>
    );
  const remains: Readonly<Record<string, string>> = words.remains;
  const text = isLatest ? remains[[operation, variant].filter(Boolean).join('/')] : undefined;
  return (
    text && (
      <p className="banner" role="status">
        {text}
      </p>
    )
  );
}
