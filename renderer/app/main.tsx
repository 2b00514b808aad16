import { connectEngine } from '../api/client.ts';
import { watched } from '../api/connection.tsx';
import { desktopPort } from '../api/desktop-port.ts';
import { webPort } from '../api/web-port.ts';
import { start, startWithoutAccess } from './start.tsx';

const element = document.getElementById('face');
if (element !== null) {
  const found = (await desktopPort()) ?? (await webPort());
  if (found === 'refused') startWithoutAccess(element);
  else {
    const { port, connection } = watched(found);
    start(element, connectEngine(port), connection);
  }
}
