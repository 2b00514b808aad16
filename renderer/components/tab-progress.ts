/** The progress shown in the browser tab or window title, beside the application's name. */
export interface TabProgress {
  readonly text: string;
  /** How much of the icon is filled, between 0 and 1. */
  readonly share: number;
  readonly tone: 'busy' | 'good' | 'bad';
}

const colours: Readonly<Record<TabProgress['tone'], string>> = { busy: '#1d5fbf', good: '#1c7445', bad: '#b3261e' };
const radius = 11;
const circumference = 2 * Math.PI * radius;

/** A ring that is filled clockwise from its top. */
const ringSvg = ({ share, tone }: Pick<TabProgress, 'share' | 'tone'>): string =>
  `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 32 32" fill="none" stroke-width="8"><circle cx="16" cy="16" r="${radius}" stroke="#b8c2cc"/><circle cx="16" cy="16" r="${radius}" stroke="${colours[tone]}" stroke-dasharray="${(Math.min(1, Math.max(0, share)) * circumference).toFixed(1)} 100" transform="rotate(-90 16 16)"/></svg>`;

let defaultIcon: string | undefined;

/** Shows progress in the tab's title and icon; undefined restores the defaults. */
export function setTabProgress(progress: TabProgress | undefined): void {
  document.title = progress === undefined ? 'Barque' : `${progress.text} · Barque`;
  const link = document.querySelector<HTMLLinkElement>('link[rel=icon]');
  if (link === null) return;
  defaultIcon ??= link.href;
  const href = progress === undefined ? defaultIcon : `data:image/svg+xml,${encodeURIComponent(ringSvg(progress))}`;
  if (link.href !== href) link.href = href;
}

/** Shows a run's progress in the tab. */
export const setTabRunProgress = (cluster: string, done: number, total: number, hasFailed: boolean): void => {
  const share = total === 0 ? 0 : done / total;
  setTabProgress({ text: `${Math.floor(share * 100)} % ${cluster}`, share, tone: hasFailed ? 'bad' : 'busy' });
};
