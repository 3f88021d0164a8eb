/** HAProxy in front of a fleet on this machine. docs/operate/fleet.md explains the same rules for a real one. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { answers, type ChildServer, startChildServer } from "../../cluster/local/child-server.ts";
import type { NodeFolder } from "../../cluster/local/node-folder.ts";
import type { Role } from "../../settings/cluster-settings.ts";
import type { Layout } from "./layout.ts";

export async function startHaproxy(
  program: string,
  { folder, ports }: Layout,
  nodes: readonly NodeFolder[],
): Promise<ChildServer> {
  const file = join(folder, "haproxy.cfg");
  await writeFile(file, haproxyConfig(ports.balancer, nodes));
  return startChildServer({
    name: "haproxy",
    command: [program, "-db", "-f", file],
    logFile: join(folder, "haproxy.log"),
    isReady: () => answers(`http://127.0.0.1:${ports.balancer}/readyz`),
  });
}

function haproxyConfig(port: number, nodes: readonly NodeFolder[]): string {
  const servers = (role: Role) =>
    nodes
      .filter(({ config }) => config.roles.includes(role))
      .map(({ name, config }) => `  server ${name} ${config.host}:${config.httpPort}`)
      .join("\n");
  return `defaults
  mode http
  timeout connect 2s
  timeout client 5m
  timeout server 5m
  timeout tunnel 1h
  option forwardfor
  retries 3
  option redispatch 1
  retry-on conn-failure empty-response
  default-server check inter 1s fall 1 rise 1

frontend school
  bind 127.0.0.1:${port}
  http-request deny if { path /metrics }
  use_backend live if { path /api/v1/live /api/v1/rooms } { nbsrv(live) gt 0 }
  use_backend web if { nbsrv(web) gt 0 }
  default_backend unready

# A session goes back to the node that has its answers. Requests without one take turns.
backend web
  http-request set-var(txn.session) req.hdr(authorization),crc32
  http-request set-var(txn.session) req.cook(lyceum-session),crc32
  http-request set-var(txn.session) req.cook(__Host-lyceum-session),crc32
  http-request set-header X-Session-Hash %[var(txn.session)] if { var(txn.session) -m found }
  balance hdr(X-Session-Hash)
  hash-type consistent
  option httpchk GET /readyz
  timeout check 3s
  http-request disable-l7-retry unless METH_GET
${servers("web")}

backend live
  balance leastconn
  option httpchk GET /readyz
  timeout check 3s
${servers("live")}

# Without the database, no node is ready. They can still serve the app, which says what is wrong and tries again.
backend unready
  option httpchk GET /healthz
  timeout check 3s
  http-request disable-l7-retry unless METH_GET
${servers("web")}
`;
}
