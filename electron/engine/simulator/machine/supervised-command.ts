/** A command that continues after the connection that started it has ended. */
export interface SupervisedCommand {
  readonly unit: string;
  readonly argv: readonly string[];
  readonly cluster: string;
  state: 'running' | 'finished' | 'lost';
  status: number | undefined;
  output: Buffer;
  /** Ends it together with all processes that it started. */
  readonly stop: () => void;
  readonly ended: Promise<void>;
}
