import { Button } from '@mantine/core';
import { Component, type ReactNode } from 'react';
import { EmptyState } from '../components/states.tsx';
import { useMessages } from '../locales/language.tsx';
import { shellMessages } from '../locales/shell.ts';

interface Props {
  /** When it changes, the children are tried again. */
  readonly screen: string;
  readonly children: ReactNode;
}

interface State {
  readonly screen?: string;
  readonly error?: string | undefined;
}

/** Without it, React empties the whole window when one screen throws. Only a class can catch that. */
export class ErrorBoundary extends Component<Props, State> {
  override state: State = {};

  static getDerivedStateFromError = (error: unknown): State => ({ error: String(error) });

  static getDerivedStateFromProps = ({ screen }: Props, state: State): State | null =>
    screen === state.screen ? null : { screen, error: undefined };

  override render(): ReactNode {
    const { error } = this.state;
    return error === undefined ? (
      this.props.children
    ) : (
      <Crashed error={error} retry={() => this.setState({ error: undefined })} />
    );
  }
}

function Crashed({ error, retry }: { readonly error: string; readonly retry: () => void }) {
  const messages = useMessages(shellMessages);
  return (
    <div role="alert">
      <EmptyState title={messages.crashed} lead={messages.crashedLead(error)}>
        <Button onClick={retry}>{messages.tryAgain}</Button>
      </EmptyState>
    </div>
  );
}
