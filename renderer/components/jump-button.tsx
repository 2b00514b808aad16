import { Button } from '@mantine/core';
import type { ReactNode } from 'react';

/** Scrolls to an element of the page and focuses it. A link cannot do that, because the URL's hash is the route. */
export function jumpTo(id: string): void {
  const element = document.getElementById(id);
  element?.scrollIntoView({ block: 'start' });
  element?.focus({ preventScroll: true });
}

export const JumpTarget = ({
  id,
  className = '',
  children,
}: {
  readonly id: string;
  readonly className?: string;
  readonly children: ReactNode;
}) => (
  <div id={id} className={`jump-target ${className}`} tabIndex={-1}>
    {children}
  </div>
);

/** A button in a page's heading that leads past the result to the form. */
export const JumpButton = ({ to, children }: { readonly to: string; readonly children: ReactNode }) => (
  <span className="buttons">
    <Button size="xs" variant="default" onClick={() => jumpTo(to)}>
      {children}
    </Button>
  </span>
);
