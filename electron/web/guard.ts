import { createHash, timingSafeEqual } from 'node:crypto';
import type { IncomingMessage } from 'node:http';

/** The subprotocol of the WebSocket. The access token is sent beside it, because a page cannot set any other header. */
export const subprotocol = 'barque';

/** Decides who may send requests: only pages of this server on this machine, with the token of this launch. */
export interface Guard {
  /**
   * Whether a request was meant for this server, and came from one of its pages or from no page. A foreign name that resolves to
   * this address (DNS rebinding) has a different Host; a foreign page has a different Origin.
   */
  readonly allowsRequest: (request: IncomingMessage) => boolean;
  /** Whether a WebSocket may be opened: only by a page of this server that has the token. */
  readonly allowsWebSocket: (request: IncomingMessage) => boolean;
}

/** @param name the host name in the URL that carries the token */
export function createGuard(name: string, port: number, token: string): Guard {
  const hosts = [name, '127.0.0.1', 'localhost'].map((host) => `${host}:${port}`);
  const origins = hosts.map((host) => `http://${host}`);
  const isOwnHost = ({ headers }: IncomingMessage) => hosts.includes(headers.host ?? '');
  return {
    allowsRequest: (request) =>
      isOwnHost(request) && (request.headers.origin === undefined || origins.includes(request.headers.origin)),
    allowsWebSocket: (request) => {
      const { origin, host = '', 'sec-websocket-protocol': offered = '' } = request.headers;
      const [first, second = '', ...more] = offered.split(',').map((word) => word.trim());
      return (
        isOwnHost(request) &&
        origin === `http://${host}` &&
        first === subprotocol &&
        more.length === 0 &&
        constantTimeEqual(second, token)
      );
    },
  };
}

/** Compares in constant time, so that the time reveals nothing about the token. */
const constantTimeEqual = (a: string, b: string): boolean => timingSafeEqual(digest(a), digest(b));
const digest = (text: string): Buffer => createHash('sha256').update(text).digest();
