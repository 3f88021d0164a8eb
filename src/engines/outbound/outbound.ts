/** Resolves a name once, checks every address it has, and connects to the one that was checked. */
import { lookup } from "node:dns/promises";
import { request as httpRequest, type IncomingMessage } from "node:http";
import { request as httpsRequest } from "node:https";
import { isIP } from "node:net";
import { addressRules } from "./addresses.ts";
import { type Outbound, OutboundFailure } from "./port.ts";
import { openTunnel } from "./tunnel.ts";

const timeoutMsDefault = 10_000;
const bytesMaxDefault = 1024 * 1024;
const redirectsMax = 3;
const redirectStatuses = [301, 302, 303, 307, 308];
const statusesWithoutBody = [204, 205, 304];

export interface OutboundOptions {
  /** The private networks that may be called, also without TLS. */
  readonly networks: readonly string[];
  /** Networks that count as private, although their addresses are public. */
  readonly privateNetworks?: readonly string[];
  /** Whether public addresses may be called without TLS. Only for requests that carry nothing secret. */
  readonly allowsHttp?: boolean;
  /** An HTTP proxy for all requests to the public internet: `http://user:password@host:3128`. */
  readonly proxy?: string | null;
  /** The IP addresses of a name. Default: the system's resolver. */
  readonly addressesOf?: (host: string) => Promise<readonly string[]>;
}

interface Exchange {
  readonly url: URL;
  readonly method: string;
  readonly headers: Headers;
  readonly body: Uint8Array | null;
  readonly signal: AbortSignal;
  readonly bytesMax: number;
}

interface Route {
  /** The IP address that was checked. */
  readonly address: string;
  readonly proxy: string | null;
}

export function createOutbound(options: OutboundOptions): Outbound {
  const { networks, allowsHttp = false, proxy = null, addressesOf = systemAddresses } = options;
  const rules = addressRules(networks, options.privateNetworks ?? []);

  async function resolve(name: string) {
    const host = name.replace(/^\[|\]$/g, "");
    const addresses = isIP(host) === 0 ? await addressesOf(host).catch(() => []) : [host];
    if (addresses.length === 0)
      throw new OutboundFailure("unreachable", `${host} wasn't found. Check the address.`);
    // A name with both kinds of addresses can still be used, such as localhost if only 127.0.0.1 is listed.
    const address = addresses.find(rules.isAllowed);
    if (address === undefined)
      throw new OutboundFailure(
        "private_address",
        `${host} is in a private network. To allow it, the server's operator must add it to the setting outbound-networks.`,
      );
    return { address, isListed: rules.isListed(address) };
  }

  async function routeTo(url: URL): Promise<Route> {
    const { address, isListed } = await resolve(url.hostname);
    if (url.protocol === "http:" && !isListed && !allowsHttp)
      throw new OutboundFailure("not_encrypted", `Use an address that starts with https:// for ${url.host}.`);
    return { address, proxy: isListed ? null : proxy };
  }

  async function follow(first: Exchange, followsRedirects: boolean): Promise<Response> {
    let exchange = first;
    for (let redirects = 0; redirects <= redirectsMax; redirects++) {
      const response = await send(exchange, await abortable(routeTo(exchange.url), exchange.signal));
      const location = response.headers.get("location");
      if (!followsRedirects || location === null || !redirectStatuses.includes(response.status))
        return response;
      const url = webUrl(location, exchange.url);
      const accept = exchange.headers.get("accept") ?? "*/*";
      const headers = url.origin === exchange.url.origin ? exchange.headers : new Headers({ accept });
      exchange = { ...exchange, url, headers };
    }
    throw new OutboundFailure("too_many_redirects", `${first.url.host} redirected too often.`);
  }

  return {
    resolve,
    check: async (url) => void (await routeTo(webUrl(url))),
    async request(input, { timeoutMs = timeoutMsDefault, bytesMax = bytesMaxDefault, ...init } = {}) {
      const url = webUrl(input instanceof Request ? input.url : String(input));
      const request = new Request(input, init);
      const { method, headers } = request;
      const body = request.body === null ? null : new Uint8Array(await request.arrayBuffer());
      const timeout = AbortSignal.timeout(timeoutMs);
      const signal = AbortSignal.any([request.signal, timeout]);
      try {
        const followsRedirects = method === "GET" && request.redirect === "follow";
        return await follow({ url, method, headers, body, signal, bytesMax }, followsRedirects);
      } catch (error) {
        request.signal.throwIfAborted();
        if (error instanceof OutboundFailure) throw error;
        if (timeout.aborted) throw new OutboundFailure("timeout", `${url.host} didn't answer in time.`);
        const code = error instanceof Error && "code" in error ? ` (${error.code})` : "";
        throw new OutboundFailure("unreachable", `Couldn't connect to ${url.host}${code}.`, { cause: error });
      }
    },
  };
}

/** IPv4 first, because many servers have an IPv6 address but no route. */
async function systemAddresses(host: string): Promise<string[]> {
  return (await lookup(host, { all: true, order: "ipv4first" })).map(({ address }) => address);
}

function webUrl(text: string, base?: URL): URL {
  const url = URL.parse(text, base?.href);
  if (url === null || !/^https?:$/.test(url.protocol) || url.username !== "" || url.password !== "")
    throw new OutboundFailure(
      "invalid_url",
      "Enter an address that starts with https://, without a user name or password.",
    );
  return url;
}

/** The system's resolver takes no signal. */
async function abortable<Value>(work: Promise<Value>, signal: AbortSignal): Promise<Value> {
  const aborted = Promise.withResolvers<never>();
  const abort = () => aborted.reject(signal.reason);
  if (signal.aborted) abort();
  signal.addEventListener("abort", abort);
  try {
    return await Promise.race([work, aborted.promise]);
  } finally {
    signal.removeEventListener("abort", abort);
  }
}

async function send({ url, method, headers, body, signal, bytesMax }: Exchange, { address, proxy }: Route) {
  const tunnel = proxy === null ? null : await openTunnel(proxy, { url, address, signal });
  const message = await new Promise<IncomingMessage>((resolve, reject) => {
    const family = isIP(address);
    (url.protocol === "https:" ? httpsRequest : httpRequest)(url, {
      method,
      // Without compression, the limit on the size is also the limit on memory.
      headers: { "user-agent": "Lyceum", ...Object.fromEntries(headers), "accept-encoding": "identity" },
      signal,
      // A pooled connection could lead to another address than the one that was checked.
      ...(tunnel === null
        ? { agent: false }
        : { createConnection: () => tunnel, defaultPort: url.protocol === "https:" ? 443 : 80 }),
      lookup: (_host, { all }, done) =>
        all ? done(null, [{ address, family }]) : done(null, address, family),
    })
      .on("response", resolve)
      .on("error", reject)
      // After a status 101 there is neither a response nor an error, and the signal no longer ends the request.
      .on("upgrade", (_message, socket) => {
        socket.destroy();
        reject(new OutboundFailure("unreachable", `${url.host} didn't answer with HTTP.`));
      })
      .end(body ?? undefined);
  });
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of message as AsyncIterable<Buffer>) {
    bytes += chunk.length;
    if (bytes > bytesMax) throw new OutboundFailure("too_large", `The answer from ${url.host} is too large.`);
    chunks.push(chunk);
  }
  const status = message.statusCode ?? 0;
  const received = Object.entries(message.headersDistinct).flatMap(([name, values = []]) =>
    values.map((value): [string, string] => [name, value]),
  );
  const response = new Response(statusesWithoutBody.includes(status) ? null : Buffer.concat(chunks), {
    status,
    headers: received,
  });
  // Libraries compare `response.url` with the address they asked for, and the `Response` constructor can't set it.
  return Object.defineProperty(response, "url", { value: url.href });
}
