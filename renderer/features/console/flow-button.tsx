import { Button } from '@mantine/core';
import type { ReactNode } from 'react';
import { nameAt } from '../../../shared/cluster/backups/backup.ts';
import type { Flow } from '../../store/cluster.ts';
import { useBegin } from '../../store/use-cluster.tsx';

/** Opens the dialog of an operation. `flow` gets the present time, as a backup's name. */
export function FlowButton({
  flow,
  variant = 'default',
  label,
  disabled = false,
  children,
}: {
  readonly flow: (now: string) => Flow;
  /** `outline` is for what destroys. */
  readonly variant?: 'default' | 'filled' | 'outline';
  readonly label?: string;
  readonly disabled?: boolean;
  readonly children: ReactNode;
}) {
  const begin = useBegin();
  return (
    <Button
      size="xs"
      variant={variant}
      {...(variant === 'outline' && { color: 'red' })}
      aria-label={label}
      disabled={disabled || !begin}
      onClick={() => begin?.(flow(nameAt(new Date())))}
    >
      {children}
    </Button>
  );
}
