import { z } from "zod";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { schoolNetworks } from "#slices/identity/api.ts";
import { shownClass } from "../class/classes.ts";
import { hostsClass } from "../policy.ts";
import { classIdField, LiveClass } from "../schema.ts";
import { operation } from "../tables.ts";

/** The class is then live, so it's on students' home pages. It notifies no one: that would only help students who stayed home. */
export const startCheckIn = operation({
  name: "live-classes.startCheckIn",
  summary: "Lets the students in a room check in with a changing code, until you end the class.",
  kind: "command",
  assistantsMay: "give grades",
  priority: "high",
  input: z.strictObject({
    classId: classIdField,
    isNetworkOnly: z
      .boolean()
      .default(false)
      .meta({ description: "Whether they must be on the school's networks." }),
  }),
  output: LiveClass,
  policy: hostsClass,
  async handle({ input: { isNetworkOnly }, found: { row }, tx, now, random }) {
    if (!row.in_room)
      throw new Refusal("failed_precondition", "This class is online, so students attend by joining it.");
    if (isNetworkOnly && (await schoolNetworks(tx)).length === 0)
      throw invalidField("isNetworkOnly", "An admin has to enter the school's networks first.");
    const columns = {
      live_since: now,
      ended_at: null,
      code_secret: Buffer.from(random(32)).toString("base64url"),
      network_only: isNetworkOnly,
    } as const;
    await tx.updateTable("live_classes").set(columns).where("id", "=", row.id).execute();
    return shownClass({ ...row, ...columns });
  },
});
