import type { ReactNode } from 'react';

/** The layout of a screen: title, content, and an action bar with the primary action last. */
export const Screen = ({
  title,
  lead,
  headerExtra,
  actionHint,
  actions,
  layout = 'column',
  children,
}: {
  readonly title: string;
  /** The introductory sentence below the title. */
  readonly lead?: ReactNode;
  /** To the right of the heading. */
  readonly headerExtra?: ReactNode;
  /** Why the next action is not possible yet, or what it will do. */
  readonly actionHint?: ReactNode;
  readonly actions?: ReactNode;
  /** The width of the content: a column for reading, a wide one for tables, or the whole window (a run's host matrix). */
  readonly layout?: 'column' | 'width' | 'window';
  readonly children: ReactNode;
}) => (
  <div className={`screen ${layout}`}>
    {/* Focusable, so that it can be scrolled with the keyboard. */}
    <div className="body" tabIndex={0}>
      <div className="column">
        <div className="heading">
          <div>
            <h1>{title}</h1>
            {lead !== undefined && <p className="lead">{lead}</p>}
          </div>
          {headerExtra}
        </div>
        {children}
      </div>
    </div>
    {actions !== undefined && (
      <div className="actions">
        {actionHint !== undefined && (
          <span className="why" role="status">
            {actionHint}
          </span>
        )}
        {actions}
      </div>
    )}
  </div>
);
