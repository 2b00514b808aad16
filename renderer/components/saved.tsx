import { after } from '../locales/after.ts';
import { useWords } from '../locales/language.tsx';

/** Where the workspace keeps its copy of a file that was downloaded. */
export const Saved = ({ path }: { readonly path: string }) => (
  <p role="status">
    {useWords(after).saved} <code className="long">{path}</code>
  </p>
);
