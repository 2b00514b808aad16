import { connectEngine } from '../api/client.ts';
import { trackConnection } from '../api/connection.tsx';
import { openDesktopPort } from '../api/desktop-port.ts';
import { openWebPort } from '../api/web-port.ts';
import { startUi, startWithoutAccess } from './start.tsx';

// the root element of the UI
const element = document.getElementById('face');
if (element !== null) {
  const rawPort = (await openDesktopPort()) ?? (await openWebPort());
  // `refused`: the engine's web server answers, but this tab has no valid token
  if (rawPort === 'refused') startWithoutAccess(element);
  else {
    const { port, connection } = trackConnection(rawPort);
    startUi(element, connectEngine(port), connection);
  }
}
