import type { ConnectedHost, Helper } from './helper.ts';
import { handleRequest, mutatingVerbs, payloadSizes } from './verbs.ts';
import { decodeToken, encodeAnswer, type Input, maxStderrBytes } from './wire.ts';

/** Receives the helper's answers; resolves when the connection has accepted them. */
export type Write = (text: string) => Promise<void>;

/**
 * Simulates the node helper, the shell script that serves Barque's requests over SSH: skips the uploaded script, sends the
 * greeting, and answers requests until the input ends (see node/helper/protocol.sh). Resolves to the exit status.
 */
export async function serveHelper(input: Input, write: Write, host: ConnectedHost): Promise<number> {
  const size = Number(await input.line());
  if (!Number.isSafeInteger(size) || (await input.bytes(size)) === undefined) return 1;
  const [stateDir, runDir] = ((await input.line()) ?? '').split(' ').map(decodeToken);
  if (stateDir === undefined || runDir === undefined) return 1;
  const helper = { ...host, state: stateDir, run: runDir };
  await write('barque-node 1 0\n');
  for (let line = await input.line(); line !== undefined && line !== 'bye'; line = await input.line()) {
    const { id, verb, args } = parseRequest(line);
    if (verb === 'batch') {
      const output = await answerBatch(input, helper, args);
      if (typeof output === 'number') return output;
      await write(encodeAnswer(id, 0, output, Buffer.alloc(0)));
      continue;
    }
    if (breaksConnection(helper, verb)) return disconnectStatus;
    const sizeIndex = payloadSizes.get(verb);
    const payload = sizeIndex === undefined ? Buffer.alloc(0) : await input.bytes(Number(args[sizeIndex]));
    // the payload is incomplete, so nothing of it is stored
    if (payload === undefined || host.signal.aborted) return 1;
    const { status = 0, output = '', errors = '' } = await handleRequest(helper, verb, args, payload);
    if (mutatingVerbs.has(verb)) host.machine.touch();
    await write(encodeAnswer(id, status, Buffer.from(output), Buffer.from(errors)));
    if (sizeIndex !== undefined && status !== 0) return 0;
  }
  return 0;
}

function parseRequest(line: string) {
  const [id = '', verb = '', ...tokens] = line.split(' ').filter((word) => word !== '');
  return { id, verb, args: tokens.map(decodeToken) };
}

/** The fault breaks a connection in the middle of a step, not while the host is only probed. */
const breaksConnection = ({ machine }: Helper, verb: string): boolean =>
  machine.faults.has('connection-lost') && mutatingVerbs.has(verb);

/** The answer, or the exit status if the connection has ended. */
async function answerBatch(input: Input, helper: Helper, [marker = '', count]: readonly string[]): Promise<Buffer | number> {
  const parts: (string | Buffer)[] = [];
  for (let left = Number(count); left > 0; left--) {
    const line = await input.line();
    if (line === undefined || helper.signal.aborted) return 1;
    const { verb, args } = parseRequest(line);
    if (breaksConnection(helper, verb)) return disconnectStatus;
    const { status = 0, output = '', errors = '' } = await handleRequest(helper, verb, args, Buffer.alloc(0));
    parts.push(output, `\n${marker} ${status}\n`, Buffer.from(errors).subarray(0, maxStderrBytes), `\n${marker} `);
  }
  return Buffer.concat(parts.map((part) => Buffer.from(part)));
}

/** A pseudo exit status that makes the simulator drop the SSH connection. */
export const disconnectStatus = -1;
