import { useId, type ReactNode } from 'react';

/** A titled section of a screen. */
export function Panel({
  title,
  headerExtra,
  flush = false,
  children,
}: {
  readonly title?: ReactNode;
  /** To the right of the title: a count or a button. */
  readonly headerExtra?: ReactNode;
  /** Whether the content extends to the edges, like tables. */
  readonly flush?: boolean;
  readonly children: ReactNode;
}) {
  const id = useId();
  return (
    <section className="panel" aria-labelledby={title === undefined ? undefined : id}>
      {title !== undefined && (
        <div className="title">
          <h2 id={id}>{title}</h2>
          {headerExtra}
        </div>
      )}
      {flush ? children : <div className="inside">{children}</div>}
    </section>
  );
}
