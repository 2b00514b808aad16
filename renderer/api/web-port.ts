import { jsonPort } from '../../shared/contract/json-port.ts';
import type { Port } from '../../shared/contract/wire.ts';

/** The sessionStorage key of the access token: scoped to this tab and server, and survives a reload. */
const tokenKey = 'barque-token';

/** Extracts the access token from the URL that Barque printed, or from its fragment. */
export const parseAccessToken = (address: string): string | undefined => /^(?:.*#)?([\w-]{43})$/.exec(address.trim())?.[1];

/** Reads the access token from the URL, or from sessionStorage after a reload. Removes it from the address bar immediately. */
function readToken(): string {
  const fromUrl = parseAccessToken(window.location.hash);
  if (fromUrl !== undefined) {
    window.sessionStorage.setItem(tokenKey, fromUrl);
    window.history.replaceState(null, '', window.location.pathname);
  }
  return window.sessionStorage.getItem(tokenKey) ?? '';
}

/**
 * Connects to the engine that serves this page, over a WebSocket; `refused` if the server answers, but this tab has no valid
 * token. If the server does not answer, the port is closed.
 */
export async function openWebPort(): Promise<Port | 'refused'> {
  const socket = new WebSocket(`ws://${window.location.host}/engine`, ['barque', readToken() || 'none']);
  const opened = await new Promise<boolean>((resolve) => {
    socket.addEventListener('open', () => resolve(true));
    socket.addEventListener('close', () => resolve(false));
  });
  if (!opened && (await isServerUp())) return 'refused';
  return jsonPort({
    send: (text) => {
      if (socket.readyState === WebSocket.OPEN) socket.send(text);
    },
    onText: (listener) => {
      socket.addEventListener('message', ({ data }) => {
        if (typeof data === 'string') listener(data);
      });
    },
    onClose: (listener) => {
      if (socket.readyState === WebSocket.CLOSED) listener();
      else socket.addEventListener('close', listener);
    },
    close: () => socket.close(),
  });
}

const isServerUp = (): Promise<boolean> =>
  fetch(window.location.pathname, { cache: 'no-store' }).then(
    ({ ok }) => ok,
    () => false,
  );
