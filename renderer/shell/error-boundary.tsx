import { Button } from '@mantine/core';
import { Component, type ReactNode } from 'react';
import { EmptyState } from '../components/states.tsx';
import { useMessages } from '../locales/language.tsx';
import { shellMessages } from '../locales/shell.ts';

interface Props {
  /** Identifies the current screen; a change clears the error and renders the children again. */
  readonly screen: string;
  readonly children: ReactNode;
}

interface State {
  readonly screen?: string;
  readonly error?: string | undefined;
}

/** Shows an error if a screen throws; React would otherwise blank the whole window. Only a class component can catch that. */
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
