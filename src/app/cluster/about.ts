/** What a node tells the others about itself: its name and addresses. */
import { hostname } from "node:os";
import { isLoopback } from "#base/net/loopback.ts";
import type { MemberAbout } from "#raft/configuration.ts";
import { type Config, ConfigError } from "../settings/config.ts";

/** The addresses of this process's transports, or null while they aren't open. */
export interface Listening {
  readonly httpUrl: string;
  readonly grpc: { readonly host: string; readonly port: number };
}

/** The expected addresses from the settings. Null if a port isn't chosen yet. */
export function expectedListening({ host, httpPort, grpcPort, tlsCert }: Config): Listening | null {
  if (httpPort === 0 || grpcPort === 0) return null;
  return {
    httpUrl: `${tlsCert === null ? "http" : "https"}://${inUrl(host)}:${httpPort}`,
    grpc: { host, port: grpcPort },
  };
}

/** What a node tells the others, from `config` and the addresses of its transports. */
export function aboutOf(config: Config, listening: Listening | null): MemberAbout {
  const { nodeName, nodeUrl, publicUrl, nodeGrpcAddress } = config;
  const ownUrl =
    listening !== null && isAnywhere(new URL(listening.httpUrl).hostname) ? null : listening?.httpUrl;
  const httpUrl = nodeUrl ?? publicUrl ?? ownUrl ?? null;
  return {
    name: nodeName ?? hostname(),
    peerAddress: peerAddressOf(config),
    httpUrl,
    grpcAddress: nodeGrpcAddress ?? grpcAddressOf({ httpUrl, nodeUrl }, listening),
  };
}

/** The same for a single node, without an address for other nodes. */
export function aboutAlone(config: Config, listening: Listening): MemberAbout {
  return aboutOf({ ...config, peerAddress: "" }, listening);
}

/** The address for other nodes. Throws `ConfigError` if the settings don't have it. */
export function peerAddressOf({ peerAddress, peerHost, peerPort }: Config): string {
  if (peerAddress !== null) return peerAddress;
  if (isAnywhere(peerHost))
    throw new ConfigError(
      `The other nodes can't reach this one at ${peerHost}. Set LYCEUM_PEER_ADDRESS to its address, such as 10.0.0.5:${peerPort}.`,
    );
  return `${inUrl(peerHost)}:${peerPort}`;
}

/** Whether `address` only works on this machine. */
export function isOwnMachine(address: string): boolean {
  return isLoopback(address.slice(0, address.lastIndexOf(":")).replace(/^\[|\]$/g, ""));
}

/**
 * gRPC uses the same machine as the HTTP transport. Clients get its name from `nodeUrl`, because the certificate contains
 * the name and not an IP address.
 */
function grpcAddressOf(
  { httpUrl, nodeUrl }: { readonly httpUrl: string | null; readonly nodeUrl: string | null },
  listening: Listening | null,
): string | null {
  if (listening === null) return null;
  const { host, port } = listening.grpc;
  if (nodeUrl !== null && !isLoopback(host)) return `${new URL(nodeUrl).hostname}:${port}`;
  if (!isAnywhere(host)) return `${inUrl(host)}:${port}`;
  return httpUrl === null ? null : `${new URL(httpUrl).hostname}:${port}`;
}

function isAnywhere(host: string): boolean {
  return host === "0.0.0.0" || host === "::" || host === "[::]";
}

function inUrl(host: string): string {
  return host.includes(":") ? `[${host}]` : host;
}
