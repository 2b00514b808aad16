import type { Page } from 'playwright';
import { jsonPort } from '../../shared/contract/json-port.ts';
import type { Port } from '../../shared/contract/wire.ts';

/** The script that forwards messages between the test and the page's MessagePort. */
const relay = `new Promise((resolve) => {
  addEventListener('message', function take({ data, ports }) {
    if (data !== 'barque-engine') return;
    removeEventListener('message', take);
    const [port] = ports;
    port.onmessage = ({ data }) => window.NAME(JSON.stringify(data));
    window.NAME_send = (text) => port.postMessage(JSON.parse(text));
    resolve();
  });
  postMessage('barque-engine-wanted', location.origin);
})`;

let relays = 0;

/** A channel to the engine through a page of the desktop application, like the page's own. */
export async function openPagePort(page: Page): Promise<Port> {
  const name = `relay${relays++}`;
  const listeners: ((text: string) => void)[] = [];
  await page.exposeFunction(name, (text: string) => {
    for (const listener of listeners) listener(text);
  });
  await page.evaluate(relay.replaceAll('NAME', name));
  // one after the other, to keep the order
  let sent: Promise<unknown> = Promise.resolve();
  return jsonPort({
    send: (text) => {
      sent = sent.then(() => page.evaluate(`window.${name}_send(${JSON.stringify(text)})`)).catch(() => undefined);
    },
    onText: (listener) => void listeners.push(listener),
    onClose: (ended) => void page.once('close', ended),
    close: () => undefined,
  });
}
