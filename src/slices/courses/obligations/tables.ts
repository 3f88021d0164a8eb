/** What students owe, where it no longer follows from today's sections and groups. `update.ts` is the only writer. */
import { z } from "zod";
import { json, text } from "#kernel/declare/column.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";

const ids = z.array(z.string()).readonly().exactOptional();

/** How one student or group has one activity. It refers to dates instead of copying them, so that corrections still apply. */
const Obligation = z.object({
  /** The assignees whose dates they have, instead of today's. */
  assigneeIds: ids,
  /** The former groups whose extensions they still have. */
  groupIds: ids,
  /** Since when they have had it. They don't owe it if it was due before. Null if it's optional. */
  since: z.number().nullable().exactOptional(),
  /** For anonymous work: the sections whose assistants see it until names are shown. */
  sectionIds: ids,
});
export type Obligation = z.output<typeof Obligation>;

export const obligationTables = declareTables({
  obligations: table({
    columns: {
      course_id: text,
      /** The student's id, or the group's. */
      owner_id: text,
      /** One row has them all, so that moving a whole section fits in a command. */
      by_activity: json(z.record(z.string(), Obligation)),
    },
    assistantsMay: "do anything",
    key: ["course_id", "owner_id"],
    indexes: { obligations_by_owner: ["owner_id"] },
    personal: ["owner_id", "by_activity"],
    person: { theirs: ["owner_id"], shown: "Work kept after changing sections or groups", inView: true },
  }),
});

export type ObligationTables = RowsOf<typeof obligationTables>;
