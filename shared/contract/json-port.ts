import type { Port } from './wire.ts';

/** A connection that carries text both ways, such as a WebSocket. */
export interface TextChannel {
  readonly send: (text: string) => void;
  readonly onText: (listener: (text: string) => void) => void;
  readonly onClose: (listener: () => void) => void;
  readonly close: () => void;
}

/** A port that sends each message as one JSON text. Invalid JSON closes the connection. */
export const jsonPort = (channel: TextChannel): Port => ({
  send: (message) => channel.send(JSON.stringify(message)),
  onMessage: (listener) =>
    channel.onText((text) => {
      let message: unknown;
      try {
        message = JSON.parse(text);
      } catch {
        channel.close();
        return;
      }
      listener(message);
    }),
  onClose: (listener) => channel.onClose(listener),
  close: () => channel.close(),
});
