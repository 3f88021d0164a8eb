/** The school's networks, to which a quiz or roll call can be limited. */
import { isIP } from "node:net";
import { inNetworks } from "#engines/outbound/addresses.ts";
import type { Database } from "#engines/store/port.ts";
import type { Origin } from "#kernel/declare/operation.ts";
import { findSchool } from "./school.ts";

/** IP addresses and CIDR ranges. */
export async function schoolNetworks(database: Database): Promise<string[]> {
  return (await findSchool(database))?.networks ?? [];
}

/**
 * Whether a call comes from one of these networks. Never for gRPC: it knows no trusted proxies, so a load balancer on campus
 * would make every caller look local.
 */
export function comesFrom(networks: readonly string[], origin: Origin | undefined): boolean {
  if (origin === undefined || origin.transport === "grpc") return false;
  const [address = ""] = origin.address?.split("%") ?? [];
  return isIP(address) !== 0 && inNetworks(networks)(address);
}
