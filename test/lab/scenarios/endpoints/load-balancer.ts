// A round-robin TCP load balancer without health checks, as many sites have: the first master that accepts a connection gets it.
// Usage: load-balancer.ts PORT ADDRESS...; exits when stdin closes.
import { connect, createServer, type Socket } from 'node:net';

const [, , port = '6443', ...masters] = process.argv;
let connectionCount = 0;

/** Forwards a connection to the first candidate that accepts it. */
function forward(client: Socket, candidates: readonly string[]): void {
  const [host, ...others] = candidates;
  if (host === undefined) return void client.destroy();
  const server = connect({ host, port: 6443, timeout: 2000 });
  const next = () => {
    server.destroy();
    forward(client, others);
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
  const first = connectionCount++ % masters.length;
  client.on('error', () => client.destroy());
  forward(client, [...masters.slice(first), ...masters.slice(0, first)]);
}).listen(Number(port), () => process.stdout.write('ready\n'));
process.stdin.resume().once('end', () => {
  balancer.close();
  process.exit();
});
