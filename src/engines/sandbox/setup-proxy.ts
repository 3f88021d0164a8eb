/**
 * The only way out of the container in which `setup.sh` runs. That container has no network: it reaches this HTTP proxy
 * through a Unix socket. Names are resolved here, and the address that was checked is the one that is used.
 */
import { lookup } from "node:dns/promises";
import { once } from "node:events";
import { chmod, mkdtemp, rm } from "node:fs/promises";
import {
  createServer,
  type IncomingHttpHeaders,
  type IncomingMessage,
  request,
  type ServerResponse,
} from "node:http";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Duplex } from "node:stream";
import { pipeline } from "node:stream/promises";

export const proxyFolder = "/run/lyceum";
export const proxyUrl = "http://127.0.0.1:3128";

/** A Perl script that runs in the container and forwards a local port to the proxy's socket. Debian and Ubuntu always have Perl. */
export const forwarder = `
use IO::Socket::INET; use IO::Socket::UNIX; use IO::Select;
$SIG{CHLD} = "IGNORE";
my $server = IO::Socket::INET->new(LocalAddr => "127.0.0.1:3128", Listen => 64) or die $!;
exit if fork;
close STDOUT; close STDERR;
while (1) {
  my $client = $server->accept or next;
  next if fork;
  my $proxy = IO::Socket::UNIX->new("${proxyFolder}/proxy") or exit;
  my $both = IO::Select->new($client, $proxy);
  while (my @ready = $both->can_read) {
    for my $from (@ready) {
      sysread($from, my $data, 65536) or exit;
      print { $from == $client ? $proxy : $client } $data;
    }
  }
}`;

const refusal = "Only public addresses and the school's mirror can be reached.";

/** Node throws if a message announces trailers that it can't have. */
const withoutTrailer = ({ trailer: _, ...headers }: IncomingHttpHeaders) => headers;

/** Mount `folder` at `proxyFolder`. */
export async function openSetupProxy(
  isAllowed: (address: string) => boolean,
): Promise<AsyncDisposable & { readonly folder: string }> {
  async function targetOf(url: URL | null, usualPort: number) {
    const found = url && (await lookup(url.hostname.replace(/^\[|\]$/g, "")).catch(() => null));
    return url && found && isAllowed(found.address)
      ? { host: found.address, port: Number(url.port || usualPort) }
      : null;
  }
  const closing = new AbortController();

  async function forward(incoming: IncomingMessage, reply: ServerResponse): Promise<void> {
    const url = URL.parse(incoming.url ?? "");
    const target = await targetOf(url, 80);
    if (url === null || target === null) return void reply.writeHead(403).end(refusal);
    const { method, headers } = incoming;
    const outgoing = request({
      ...target,
      method,
      headers: withoutTrailer(headers),
      path: url.pathname + url.search,
      signal: closing.signal,
    });
    const answering = once(outgoing, "response") as Promise<[IncomingMessage]>;
    const [[answer]] = await Promise.all([
      answering,
      pipeline(
        incoming,
        outgoing.on("error", () => {}),
      ),
    ]);
    await pipeline(answer, reply.writeHead(answer.statusCode ?? 502, withoutTrailer(answer.headers)));
  }

  async function tunnel({ url }: IncomingMessage, client: Duplex, head: Buffer): Promise<void> {
    const target = await targetOf(URL.parse(`https://${url}`), 443);
    if (target === null) return void client.end(`HTTP/1.1 403 Forbidden\r\n\r\n${refusal}`);
    // Without `allowHalfOpen`, a server that has sent everything would close both directions, and a slow client would lose the end.
    const remote = connect({ ...target, allowHalfOpen: true, signal: closing.signal }).on("error", () => {});
    await once(remote, "connect");
    client.write("HTTP/1.1 200 OK\r\n\r\n");
    remote.write(head);
    await Promise.all([pipeline(client, remote), pipeline(remote, client)]);
  }

  // Both ends are untrusted, so whatever fails only ends its own connection.
  const server = createServer(
    { requestTimeout: 0 },
    (incoming, reply) => void forward(incoming, reply).catch(() => reply.destroy()),
  );
  server.on(
    "connect",
    (incoming, client, head) =>
      void tunnel(
        incoming,
        client.on("error", () => {}),
        head,
      ).catch(() => client.destroy()),
  );
  server.maxConnections = 128;
  const outer = await mkdtemp(join(tmpdir(), "lyceum-setup-"));
  // Only this user can enter the outer folder. In the container, apt downloads as a user of its own.
  const folder = await mkdtemp(join(outer, "socket-"));
  await once(server.listen(join(folder, "proxy")), "listening");
  await Promise.all([chmod(folder, 0o755), chmod(join(folder, "proxy"), 0o666)]);
  return {
    folder,
    async [Symbol.asyncDispose]() {
      closing.abort();
      server.close().closeAllConnections();
      await rm(outer, { recursive: true, force: true });
    },
  };
}
