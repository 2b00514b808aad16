import { createServer } from 'node:http';
import { onTestFinished } from 'vitest';

/** A webhook server that answers every request in the same way. `got` collects the requests. */
export async function startWebhookServer(status: number, headers: Record<string, string> = {}) {
  const got: string[] = [];
  const server = createServer((request, response) => {
    request.setEncoding('utf8');
    let body = '';
    request.on('data', (text: string) => (body += text));
    request.on('end', () => {
      got.push(`${request.method ?? ''} ${request.url ?? ''} ${body}`);
      response.writeHead(status, headers).end('{}');
    });
  });
  onTestFinished(() => void server.close());
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const address = server.address();
  return { got, url: `http://127.0.0.1:${typeof address === 'object' ? (address?.port ?? 0) : 0}/hook?key=a-secret` };
}
