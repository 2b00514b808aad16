import { Progress } from '@mantine/core';
import { buildBundleMessages } from '../../locales/build-bundle.ts';
import { formatByteSize } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';

export interface Transferred {
  readonly done: number;
  readonly total: number;
}

/** How many bytes were written or sent. */
export function TransferProgress({ label, done, total }: Transferred & { readonly label: string }) {
  const { progress } = useMessages(buildBundleMessages);
  const language = useLanguage();
  return (
    <div className="banner run verification">
      <span className="number">
        {label} · {progress(formatByteSize(done, language), formatByteSize(total, language))}
      </span>
      <Progress value={total === 0 ? 0 : (done / total) * 100} aria-label={label} transitionDuration={0} />
    </div>
  );
}
