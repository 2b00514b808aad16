import { handoverMessages } from '../locales/handover.ts';
import { useMessages } from '../locales/language.tsx';

/** Where the workspace keeps its copy of a file that was downloaded. */
export const SavedPath = ({ path }: { readonly path: string }) => (
  <p role="status">
    {useMessages(handoverMessages).saved} <code className="long">{path}</code>
  </p>
);
