import type { Agent, ClientRequest } from 'node:http';
import { TLSSocket } from 'node:tls';
import { unescape } from 'node:querystring';
import { HttpProxyAgent } from 'http-proxy-agent';
import { HttpsProxyAgent } from 'https-proxy-agent';
import { SocksProxyAgent } from 'socks-proxy-agent';

interface ConnectOptions {
  readonly signal: AbortSignal;
  readonly autoSelectFamilyAttemptTimeout: number;
}

interface ConnectingAgent extends Agent {
  connect(request: ClientRequest, target: object): Promise<unknown>;
}

/** The agent for one request through a proxy. @param options for the connection to the proxy */
export function proxyAgent(proxy: URL, url: URL, options: ConnectOptions): Agent {
  const agent = agentFor(proxy, url, options);
  const connect = agent.connect.bind(agent);
  agent.connect = async (request, target) => {
    const socket = await connect(request, target);
    // Node.js 26.15 hangs up on a connected socket that has unread data, even if that is a fast server's part of the TLS handshake
    if (socket instanceof TLSSocket && !socket.connecting) {
      Object.assign(socket, { connecting: true });
      request.prependOnceListener('socket', () => Object.assign(socket, { connecting: false }));
    }
    return socket;
  };
  return agent;
}

function agentFor(proxy: URL, url: URL, options: ConnectOptions): ConnectingAgent {
  const address = new URL(proxy);
  // a `%` is often typed as it is
  for (const part of ['username', 'password'] as const) address[part] = encodeURIComponent(unescape(proxy[part]));
  if (!proxy.protocol.startsWith('socks'))
    return url.protocol === 'https:' ? new HttpsProxyAgent(address, options) : new HttpProxyAgent(address, options);
  // the proxy resolves the name: behind a proxy, local DNS is often blocked too
  address.protocol = 'socks5h:';
  return new SocksProxyAgent(address, { socketOptions: options });
}
