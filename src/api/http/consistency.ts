/** How recent a read must be: `Lyceum-Consistency: strong`. */
import type { FastifyRequest } from "fastify";
import { invalidField } from "#kernel/declare/errors.ts";

const consistencyHeader = "lyceum-consistency";

/** Whether the response must include everything that any node had confirmed before the request. */
export function wantsStrong(request: FastifyRequest): boolean {
  const header = request.headers[consistencyHeader];
  if (header === undefined) return false;
  if (header === "strong") return true;
  throw invalidField(
    "Lyceum-Consistency",
    "This header can only be `strong`. Leave it out to read the data on this node.",
  );
}
