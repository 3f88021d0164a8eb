/** nginx.md with a real nginx in front of the three nodes, and live.md and processes.md behind it. */
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { check, done, until, untilWell } from "./checks.ts";
import type { Node, Nodes } from "./day-by-day.ts";
import { blockOf } from "./page.ts";
import { password, program } from "./preparations.ts";

const page = "docs/operate/nginx.md";
export const proxyAddress = "10.0.0.9";
/** Outside of the private network. */
export const visitorAddress = "203.0.113.7";
const school = "https://school.example";
const visit = `curl -sS --cacert ~/cert.pem --interface ${visitorAddress}`;

export async function readBehindNginx({ a, b, c }: Nodes): Promise<string[]> {
  const { machine, shell } = a;
  const statusOf = (path: string) => done(shell, `${visit} -o /dev/null -w '%{http_code}' ${school}${path}`);
  let token = "";
  const nginx = await check(page, {
    async "nginx starts with the configuration"() {
      await Promise.all([serveProxy(a, 2), serveProxy(b, 1), serveProxy(c, 1)]);
      writeFileSync(machine.path("/etc/nginx/conf.d/lyceum.conf"), blockOf(page, "nginx"));
      // The machines share one network, so nginx must be told which address is its own.
      writeFileSync(machine.path("/etc/nginx/conf.d/address.conf"), `proxy_bind ${proxyAddress};`);
      await done(shell, "nginx");
      await untilWell(shell);
    },
    async "a session has the visitor's address, whatever they claim"() {
      const input = JSON.stringify({ email: "you@school.example", password });
      const said = await done(
        shell,
        `${visit} -H 'X-Forwarded-For: 10.0.0.5' --json '${input}' ${school}/api/v1/identity/sign-in`,
      );
      const answer = JSON.parse(said) as { token: string; session?: { place: string } };
      token = answer.token;
      assert.equal(answer.session?.place, visitorAddress, said);
    },
    "visitors can't read /metrics": async () => assert.match(await statusOf("/metrics"), /^40[134]$/),
    async "pages load while a node is stopped"() {
      await done(c.shell, "systemctl stop lyceum");
      const statuses = [await statusOf("/"), await statusOf("/"), await statusOf("/")];
      await done(c.shell, "systemctl start lyceum");
      await untilWell(shell);
      assert.deepEqual(statuses, ["200", "200", "200"]);
    },
  });
  const client = `NODE_EXTRA_CA_CERTS=~/cert.pem timeout 60 node ${program}/test/proofs/documents/live-client.ts`;
  const live = await check("docs/reference/live.md", {
    "the example gets an announcement through nginx, by WebSocket and by server-sent events": () =>
      done(shell, `${client} ${school} ${token}`),
  });
  const processes = await check("docs/operate/processes.md", {
    "a helper runs under the unit file, and /metrics counts it": () =>
      until(shell, "curl -sS http://10.0.0.1:8080/metrics | grep helper", /^lyceum_helper_processes 1$/m),
  });
  return [...nginx, ...live, ...processes];
}

/** Restarts the node without TLS, on the default port. */
async function serveProxy({ machine, shell }: Node, processes: number): Promise<void> {
  const file = machine.path("/var/lib/lyceum/lyceum.json");
  const settings: Record<string, unknown> = JSON.parse(readFileSync(file, "utf8"));
  for (const name of ["tls-cert", "tls-key", "http-port", "node-url"]) delete settings[name];
  // Without TLS, gRPC listens on loopback, which these machines share.
  settings["grpc-port"] = 0;
  writeFileSync(file, JSON.stringify({ ...settings, "trusted-proxies": [proxyAddress], processes }));
  await done(shell, "systemctl restart lyceum");
}
