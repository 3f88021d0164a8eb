/** Everything that belongs to the access slice. */
import type { Slice } from "#kernel/declare/slice.ts";
import type { ThingKind } from "#kernel/declare/things.ts";
import { explainAccessWith } from "./explain-access.ts";
import { explainOperation } from "./explain-operation.ts";
import { listAccessWith } from "./list-access.ts";

/** The slice, given all kinds of things from the others. */
export function accessExplanationsSlice(things: readonly ThingKind[]) {
  return {
    name: "access",
    grpcService: "AccessService",
    uses: ["identity", "courses"],
    summary: "Who can do what, and why.",
    operations: [explainAccessWith(things), listAccessWith(things), explainOperation],
    migrations: [],
    tables: {},
  } as const satisfies Slice;
}
