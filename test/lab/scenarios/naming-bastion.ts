// Runs the bastion of test/fixtures in front of the lab's nodes. Arguments: how it handles terminal requests, and the one-time code.
// Prints its port at the start, and its login counts when stdin closes.
import { text } from 'node:stream/consumers';
import { z } from 'zod';
import { startJumpServer } from '../../fixtures/jump-server.ts';
import { password } from '../access.ts';

const [terminal, code] = process.argv.slice(2);
const bastion = await startJumpServer({
  lookUpHost: (host) => ({ host, password }),
  terminal: z.enum(['ignored', 'refused', 'given']).parse(terminal),
  acceptsCode: (typed) => typed === code,
});
console.log(bastion.port);
await text(process.stdin);
console.log(JSON.stringify(bastion.audit()));
await bastion.close();
