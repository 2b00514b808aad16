import { CloseButton } from '@mantine/core';
import type { Problem } from '../../../shared/problems/problem.ts';
import { useAction } from '../../api/use-action.ts';
import { useMessages } from '../../locales/language.tsx';
import { welcomeMessages } from '../../locales/welcome.ts';

/** Removes a cluster from the list of known clusters; its workspace stays. Errors are shown below the list. */
export function useRemoveFromList(onChanged: () => void): readonly [forget: (dir: string) => void, problems: readonly Problem[]] {
  const forget = useAction(async (engine, signal, dir: string) => {
    await engine['clusters.forget']({ dir }, signal);
    onChanged();
  });
  return [forget.run, forget.problems];
}

/** The table cell with the button that removes a cluster from the list. */
export function RemoveFromListCell({ name, forget }: { readonly name: string; readonly forget: () => void }) {
  const messages = useMessages(welcomeMessages);
  return (
    <td className="right">
      <CloseButton size="sm" aria-label={messages.removeFromListLabel(name)} title={messages.removeFromList} onClick={forget} />
    </td>
  );
}
