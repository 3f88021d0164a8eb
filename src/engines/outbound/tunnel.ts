/** Connections through an HTTP proxy (CONNECT, RFC 9110 §9.3.6). */
import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { isIP, isIPv6, type Socket } from "node:net";
import { connect } from "node:tls";
import { urlToHttpOptions } from "node:url";
import { OutboundFailure } from "./port.ts";

/**
 * A socket to the server of `url`, with TLS if that has https. The proxy gets the address that was checked. Node's own
 * proxy support would send it the name, which could then resolve into a private network.
 */
export async function openTunnel(
  proxy: string,
  { url, address, signal }: { readonly url: URL; readonly address: string; readonly signal: AbortSignal },
): Promise<Socket> {
  const isEncrypted = url.protocol === "https:";
  const target = `${isIPv6(address) ? `[${address}]` : address}:${url.port || (isEncrypted ? 443 : 80)}`;
  const { hostname, port, auth } = urlToHttpOptions(new URL(proxy));
  const credentials = auth ? { "proxy-authorization": `Basic ${Buffer.from(auth).toString("base64")}` } : {};
  const headers = { host: target, ...credentials };
  const asking = request({ hostname, port, method: "CONNECT", path: target, headers, signal, agent: false });
  const [{ statusCode }, socket] = (await once(asking.end(), "connect")) as [IncomingMessage, Socket];
  if (statusCode !== 200) {
    socket.destroy();
    throw new OutboundFailure("unreachable", `The proxy didn't connect to ${url.host} (HTTP ${statusCode}).`);
  }
  const host = url.hostname.replace(/^\[|\]$/g, "");
  return isEncrypted ? connect({ socket, host, ...(isIP(host) === 0 && { servername: host }) }) : socket;
}
