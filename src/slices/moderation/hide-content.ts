import { z } from "zod";
import { changedBy } from "#kernel/declare/actor.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { denyNotFound, isPerson, refusalOfDecision } from "#kernel/declare/policy.ts";
import { isCourseStaff } from "#slices/courses/api.ts";
import { findCase, insertCase, updateCase } from "./cases.ts";
import { findContent } from "./content.ts";
import { moderatesKind } from "./policy.ts";
import { contentFields } from "./schema.ts";
import { operation } from "./tables.ts";

/** Hides content where a moderator reads it, or shows it again. It leaves a decided case, so colleagues can see who did it. */
export const hideContent = operation({
  name: "moderation.hideContent",
  summary: "Hides a post or message from students, or shows it again.",
  kind: "command",
  assistantsMay: "give grades",
  input: z.strictObject({ ...contentFields, hidden: z.boolean().default(true) }),
  output: z.object({}),
  whileLocked: "open",
  policy: isCourseStaff,
  refusals: { own_content: "failed_precondition" },
  async handle(context) {
    const { input, actor, tx, slices } = context;
    const found = await findContent(tx, slices, input);
    if (found === null || found.content.isPrivate || !moderatesKind(context.found.access, found.source))
      throw refusalOfDecision(denyNotFound("post"));
    const { source, content } = found;
    if (isPerson(actor, content.authorId))
      throw new Refusal("own_content", "You can't moderate your own post. Ask a colleague.");
    if (content.isHidden === input.hidden) return {};
    await source.setHidden(context, { courseId: input.courseId, id: input.contentId }, input.hidden);
    const address = { ...input, concern: "abuse" } as const;
    const row = (await findCase(tx, address)) ?? (await insertCase(context, address, content));
    await updateCase(tx, row, {
      state: input.hidden ? "hidden" : "dismissed",
      decided_by: changedBy(actor),
      version: row.version + 1,
    });
    return {};
  },
});
