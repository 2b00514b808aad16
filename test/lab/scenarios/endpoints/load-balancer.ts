// A load balancer as many customers have them: it passes connections on to the first master that accepts them, in turns, and does not ask whether
// that is ready. Usage: load-balancer.ts PORT ADDRESS...; ends with its input.
import { connect, createServer, type Socket } from 'node:net';

const [, , port = '6443', ...masters] = process.argv;
let turn = 0;

/** Passes a connection on to a master, or to the next one if that does not accept it. */
function passOn(client: Socket, left: readonly string[]): void {
  const [host, ...others] = left;
  if (host === undefined) return void client.destroy();
  const server = connect({ host, port: 6443, timeout: 2000 });
  const next = () => {
    server.destroy();
    passOn(client, others);
  };
  server.once('error', next).once('timeout', next);
  server.once('connect', () => {
    server.setTimeout(0).off('error', next).off('timeout', next);
    for (const [one, other] of [
      [client, server],
      [server, client],
    ] as const) {
      one.on('error', () => other.destroy()).on('close', () => other.destroy());
      one.pipe(other);
    }
  });
}

const balancer = createServer({ pauseOnConnect: true }, (client) => {
  const first = turn++ % masters.length;
  client.on('error', () => client.destroy());
  passOn(client, [...masters.slice(first), ...masters.slice(0, first)]);
}).listen(Number(port), () => process.stdout.write('ready\n'));
process.stdin.resume().once('end', () => {
  balancer.close();
  process.exit();
});
