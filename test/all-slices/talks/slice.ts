/** A small slice that isn't part of the product: the example for "Add a slice" in CONTRIBUTING.md. */
import { courseLifeFor } from "#kernel/declare/course-life.ts";
import { dropRowsOfCourse } from "#kernel/declare/drop-rows.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { talkNames, talksContributions } from "./contributions.ts";
import { migrations } from "./migrations.ts";
import { addTalk, listTalks } from "./operations.ts";
import { type TalksTables, talksTables } from "./tables.ts";

export const talksSlice = {
  name: "talks",
  grpcService: "TalksService",
  summary: "Talks that students give to the class.",
  operations: [addTalk, listTalks],
  migrations,
  tables: talksTables,
  course: courseLifeFor<TalksTables>()({ purge: ({ tx }, id) => dropRowsOfCourse(tx, ["talks"], id) }),
  things: [talkNames],
  contributes: talksContributions,
} as const satisfies Slice;
