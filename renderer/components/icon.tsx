import { type IconName, iconPaths } from '../theme/icons.ts';

/** A decorative icon in the colour of its text. */
export const Icon = ({ name }: { readonly name: IconName }) => (
  <svg className="icon" viewBox="0 0 16 16" aria-hidden>
    <path d={iconPaths[name]} />
  </svg>
);
