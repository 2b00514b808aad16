import type { Port } from '../../shared/contract/wire.ts';

/**
 * Connects to the desktop application's engine. After each load, the preload script sends this page one end of a MessageChannel.
 * Returns undefined outside the desktop application.
 */
export async function openDesktopPort(): Promise<Port | undefined> {
  if (!('barque' in window)) return undefined;
  const channel = await new Promise<MessagePort>((resolve) => {
    const handleMessage = ({ source, data, ports: [port] }: MessageEvent) => {
      if (source !== window || data !== 'barque-engine' || port === undefined) return;
      window.removeEventListener('message', handleMessage);
      resolve(port);
    };
    window.addEventListener('message', handleMessage);
    window.postMessage('barque-engine-wanted', window.location.origin);
  });
  channel.start();
  return {
    send: (message) => channel.postMessage(message),
    onMessage: (listener) => channel.addEventListener('message', ({ data }) => listener(data)),
    onClose: (listener) => channel.addEventListener('close', listener),
    close: () => channel.close(),
  };
}
