/** How endpoints call operations. See `declare/endpoint.ts`. */
import { asCaller } from "#engines/caller.ts";
import { systemOnly } from "../declare/policy.ts";
import type { Kernel } from "../kernel.ts";
import { type CallAnswer, type CallDependencies, type CallRequest, call, callAs } from "./call.ts";
import { callerOf } from "./screening.ts";

export type EndpointCall = Pick<CallRequest, "operation" | "input" | "requestId" | "origin">;

/**
 * Only `systemOnly` operations run as Lyceum itself, which would pass the policies for admins too. They still wait in
 * line and count toward the visitor's share, because anyone can cause them.
 */
export async function callForEndpoint(
  kernel: Kernel,
  dependencies: CallDependencies,
  asked: EndpointCall,
): Promise<CallAnswer> {
  const request = { ...asked, token: null, idempotencyKey: null, atLeast: null };
  const operation = kernel.registry.byName(asked.operation);
  if (operation?.policy !== systemOnly) return call(kernel, dependencies, request);
  const caller = await callerOf(dependencies, null, request);
  const access = operation.kind === "command" ? "write" : "read";
  await dependencies.callQueue.enter({ caller, priority: operation.priority, access });
  return asCaller(caller, () => callAs(kernel, dependencies, { kind: "system", name: "endpoint" }, request));
}
