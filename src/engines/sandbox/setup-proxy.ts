/**
 * The only way out of the container in which `setup.sh` runs. That container has no network: it reaches this HTTP proxy
 * through a Unix socket. Names are resolved here, and the address that was checked is the one that is used.
 */
import { lookup } from "node:dns/promises";
import { once } from "node:events";
import { chmod, mkdtemp, rm } from "node:fs/promises";
import { createServer, request } from "node:http";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pipeline } from "node:stream";

export const proxyFolder = "/run/lyceum";
export const proxyUrl = "http://127.0.0.1:3128";

/** Runs in the container, from a port to the socket. Debian and Ubuntu always have Perl. */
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
  const server = createServer({ requestTimeout: 0 }, async (incoming, reply) => {
    const url = URL.parse(incoming.url ?? "");
    const target = await targetOf(url, 80);
    if (url === null || target === null) return void reply.writeHead(403).end(refusal);
    const { method, headers } = incoming;
    const outgoing = request({ ...target, method, headers, path: url.pathname + url.search }, (answer) =>
      pipeline(answer, reply.writeHead(answer.statusCode ?? 502, answer.rawHeaders), () => {}),
    );
    outgoing.on("error", () => reply.destroy());
    incoming.pipe(outgoing);
  });
  const closing = new AbortController();
  server.on("connect", async ({ url }, client, head) => {
    client.on("error", () => {});
    const target = await targetOf(URL.parse(`https://${url}`), 443);
    if (target === null) return void client.end(`HTTP/1.1 403 Forbidden\r\n\r\n${refusal}`);
    const remote = connect({ ...target, signal: closing.signal }, () => {
      client.write("HTTP/1.1 200 OK\r\n\r\n");
      remote.write(head);
      pipeline(client, remote, client, () => {});
    });
    remote.on("error", () => client.destroy());
  });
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
