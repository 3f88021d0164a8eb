/** The settings for how nodes find each other, and what each of them does. */
import { isIP } from "node:net";
import { hostAndPort, port, setting, webOrigin, wholeNumber } from "./setting.ts";

const roles = ["web", "live", "worker", "tutor", "runner"] as const;

export type Role = (typeof roles)[number];

export const clusterSettings = {
  nodeName: setting<string | null>({
    name: "node-name",
    summary: "The name of this node in a cluster. Default: the machine's name.",
    takes: "up to 63 letters, digits, dots and hyphens",
    fallback: null,
    parse: (text) => (/^[A-Za-z0-9]([A-Za-z0-9.-]{0,61}[A-Za-z0-9])?$/.test(text) ? text : null),
  }),
  peerHost: setting({
    name: "peer-host",
    summary:
      "The address to listen on for other nodes of the cluster. Connections are always encrypted, and only nodes of the cluster can connect.",
    takes: "an IP address or localhost",
    fallback: "127.0.0.1",
    parse: (text) => (isIP(text) !== 0 || text === "localhost" ? text : null),
  }),
  peerPort: setting({
    name: "peer-port",
    summary: "The port for other nodes of the cluster.",
    takes: "a whole number from 1 to 65535",
    fallback: 50061,
    parse: (text) => port(text) || null,
  }),
  peerAddress: setting<string | null>({
    name: "peer-address",
    summary: "The address that other nodes use to reach this one. Default: peer-host and peer-port.",
    takes: "a name or an IP address with a port, such as 10.0.0.5:50061",
    fallback: null,
    parse: hostAndPort,
  }),
  peers: setting<readonly string[]>({
    name: "peers",
    summary:
      "The peer addresses of all nodes, including this one. With it, nodes that have the same master key form a cluster without tokens, and a node that has lost its data replaces itself. The first one creates the cluster.",
    takes: "names or IP addresses with ports, separated by commas",
    fallback: [],
    parse(text) {
      const addresses = text.split(",").map((address) => address.trim());
      return addresses.every((address) => hostAndPort(address) !== null) ? addresses : null;
    },
  }),
  nodeUrl: setting<string | null>({
    name: "node-url",
    summary:
      "The address of this node for web and API clients, so that they can switch to it when another node is down. Default: public-url, or the address it listens on.",
    takes: "an address that starts with http:// or https:// and has no path",
    fallback: null,
    parse: webOrigin,
  }),
  nodeGrpcAddress: setting<string | null>({
    name: "node-grpc-address",
    summary: "The address of this node for gRPC clients. Default: the host of node-url with grpc-port.",
    takes: "a name or an IP address with a port, such as 10.0.0.5:50051",
    fallback: null,
    parse: hostAndPort,
  }),
  electionMs: setting({
    name: "election-ms",
    summary:
      "How many milliseconds the nodes wait for a silent leader before they elect a new one. Must be the same on every node, and at least five times heartbeat-ms.",
    takes: "a whole number from 100 to 60000",
    fallback: 1_000,
    parse: wholeNumber(100, 60_000),
  }),
  heartbeatMs: setting({
    name: "heartbeat-ms",
    summary:
      "How often the leader sends a heartbeat to the other nodes, in milliseconds. Must be the same on every node.",
    takes: "a whole number from 10 to 10000",
    fallback: 100,
    parse: wholeNumber(10, 10_000),
  }),
} as const;

export const processSettings = {
  roles: setting<readonly Role[]>({
    name: "roles",
    summary:
      "What this node does: web serves people and programs, live only holds their connections for live updates and games, worker runs background jobs. With only tutor, it runs language models for a school on other nodes. With only runner, it runs students' code for one.",
    takes: "any of web, live, worker, tutor and runner, separated by commas",
    fallback: ["web", "live", "worker"],
    parse: rolesOf,
  }),
  drainSeconds: setting<number | null>({
    name: "drain-seconds",
    summary:
      "How long a stopping node keeps answering after /readyz has begun to fail, so that the load balancer notices in time. Default: 5 with database-url and trusted-proxies, otherwise 0.",
    takes: "a whole number from 0 to 300",
    fallback: null,
    parse: wholeNumber(0, 300),
  }),
  processes: setting<number | null>({
    name: "processes",
    summary:
      "How many processes answer requests. Default for lyceum serve: one for every two cores and 2 GiB of memory, up to 8.",
    takes: "a whole number from 1 to 64",
    fallback: null,
    parse: wholeNumber(1, 64),
  }),
  memory: setting<number | null>({
    name: "memory",
    summary:
      "How many MiB each process that answers requests can use, with its caches. Default: a quarter of the machine's memory, divided among the processes, but from 512 to 2048.",
    takes: "a whole number from 384 to 4096",
    fallback: null,
    parse: wholeNumber(384, 4_096),
  }),
} as const;

function rolesOf(text: string): readonly Role[] | null {
  const parts = text.split(",").map((part) => part.trim());
  const known = roles.filter((role) => parts.includes(role));
  return known.length > 0 && parts.every((part) => known.some((role) => role === part)) ? known : null;
}
