import { z } from "zod";
import { stageOfClass } from "../class/classes.ts";
import { followsClass } from "../policy.ts";
import { classIdField } from "../schema.ts";
import { operation } from "../tables.ts";

/** During a class, read it once after connecting. The room's events have the later revisions. */
export const getBoard = operation({
  name: "live-classes.getBoard",
  summary: "Returns the whiteboard of a live class.",
  kind: "read",
  input: z.strictObject({ classId: classIdField }),
  output: z.object({
    revision: z.int(),
    shapesJson: z
      .string()
      .meta({ description: "A list of shapes, from back to front, as in the room's events." }),
  }),
  policy: followsClass,
  // A node that is behind could miss a change whose event the page has missed too.
  strong: () => true,
  async handle({ input: { classId }, db }) {
    const stage = await stageOfClass(db, classId);
    const rows = await db
      .selectFrom("live_class_shapes")
      .select("shape")
      .where("class_id", "=", classId)
      .orderBy("revision")
      .orderBy("id")
      .execute();
    // A whole class asks at the same time, so the shapes aren't parsed and checked again.
    return {
      revision: stage?.board_revision ?? 0,
      shapesJson: `[${rows.map(({ shape }) => shape).join(",")}]`,
    };
  },
});
