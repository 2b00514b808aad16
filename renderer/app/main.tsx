import { connectEngine } from '../api/client.ts';
import { watched } from '../api/connection.tsx';
import { desktopPort } from '../api/desktop-port.ts';
import { webPort } from '../api/web-port.ts';
import { start, startWithoutAccess } from './start.tsx';

const element = document.getElementById('face');
if (element !== null) {
  const rawPort = (await desktopPort()) ?? (await webPort());
  if (rawPort === 'refused') startWithoutAccess(element);
  else {
    const { port, connection } = watched(rawPort);
    start(element, connectEngine(port), connection);
  }
}
