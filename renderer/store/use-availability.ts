import { worksOnAdopted } from '../../shared/operations/adopted/requests.ts';
import { useMessages } from '../locales/language.tsx';
import { shellMessages } from '../locales/shell.ts';
import { useIsAdopted } from './use-cluster.tsx';

/** Returns a function that says why the open cluster cannot have an operation at all; undefined if it can. */
export function useUnavailability(): (operation: string) => string | undefined {
  const isAdopted = useIsAdopted();
  const { notForAdopted } = useMessages(shellMessages);
  return (operation) => (isAdopted && !worksOnAdopted(operation) ? notForAdopted : undefined);
}

/** The properties of a button that needs a spec or a record: on an adopted cluster it is disabled, with the reason. */
export function useNotForAdopted(): { readonly disabled: boolean; readonly title: string | undefined } {
  const disabled = useIsAdopted();
  const { notForAdopted } = useMessages(shellMessages);
  return { disabled, title: disabled ? notForAdopted : undefined };
}
