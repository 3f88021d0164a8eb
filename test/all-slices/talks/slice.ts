/** A small slice that isn't part of the product: the example in docs/design/add-a-slice.md. */
import type { Slice } from "#kernel/declare/slice.ts";
import { talkNames, talksContributions } from "./contributions.ts";
import { migrations } from "./migrations.ts";
import { addTalk, listTalks } from "./operations.ts";
import { talksTables } from "./tables.ts";

export const talksSlice = {
  name: "talks",
  grpcService: "TalksService",
  summary: "Talks that students give to the class.",
  operations: [addTalk, listTalks],
  migrations,
  tables: talksTables,
  things: [talkNames],
  contributes: talksContributions,
} as const satisfies Slice;
