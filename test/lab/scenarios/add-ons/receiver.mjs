// Prints each webhook request and each mail as one line of JSON: receiver.mjs ADDRESS HTTP-PORT SMTP-PORT
import { createServer as createHttpServer } from 'node:http';
import { createServer } from 'node:net';
import process from 'node:process';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';

const [address, httpPort, smtpPort] = process.argv.slice(2);
/** @param {string} to @param {string} body */
const print = (to, body) => process.stdout.write(`${JSON.stringify({ to, body })}\n`);

createHttpServer((request, response) => {
  void text(request).then((body) => {
    print(request.url ?? '', body);
    response.end('{"errcode":0}');
  });
}).listen(Number(httpPort), address);

createServer((socket) => {
  /** @type {string[] | undefined} */
  let message;
  socket.on('error', () => socket.destroy()).write('220 lab\r\n');
  createInterface({ input: socket, crlfDelay: Infinity }).on('line', (line) => {
    if (message && line !== '.') return void message.push(line);
    if (message) print('mail', message.join('\n'));
    message = line === 'DATA' ? [] : undefined;
    socket.write(message ? '354 go on\r\n' : line === 'QUIT' ? '221 bye\r\n' : '250 ok\r\n');
  });
}).listen(Number(smtpPort), address);
