import { z } from "zod";
import { changedBy } from "#kernel/declare/actor.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { idField, versionField } from "#slices/courses/api.ts";
import { updateCase } from "./cases.ts";
import { findContent } from "./content.ts";
import { moderatesCase } from "./policy.ts";
import { CaseState } from "./schema.ts";
import { operation } from "./tables.ts";

/** Decides a case, changes the decision, or undoes it with `open`. The content is hidden exactly while the state says so. */
export const decideCase = operation({
  name: "moderation.decideCase",
  summary: "Hides a reported or flagged post, marks it as dealt with, dismisses the concern, or undoes this.",
  kind: "command",
  assistantsMay: "give grades",
  input: z.strictObject({ caseId: idField("the case"), version: versionField("the case"), state: CaseState }),
  output: z.object({ version: z.int() }),
  whileLocked: "open",
  policy: moderatesCase,
  refusals: { decided_meanwhile: "conflict" },
  async handle(context) {
    const { input, actor, tx, slices } = context;
    const { row, courseId } = context.found;
    if (input.version !== row.version)
      throw new Refusal(
        "decided_meanwhile",
        "Someone else decided this in the meantime. Check their decision.",
        {
          kind: "conflict",
        },
      );
    const isHidden = input.state === "hidden";
    if (isHidden && row.concern !== "abuse")
      throw invalidField("state", "Distress and frustration aren't reasons to hide a post.");
    if (isHidden !== (row.state === "hidden")) {
      const found = await findContent(tx, slices, { courseId, kind: row.kind, contentId: row.content_id });
      await found?.source.setHidden(context, { courseId, id: row.content_id }, isHidden);
    }
    // Admins must not learn who is in distress. They read the audit trail, and a case's id contains the time when it
    // was opened, from which they could identify the post.
    if (row.concern === "distress") context.skipAudit();
    const { version } = await updateCase(tx, row, {
      state: input.state,
      decided_by: input.state === "open" ? null : changedBy(actor),
      version: row.version + 1,
    });
    return { version };
  },
});
