import { z } from "zod";
import { present } from "#base/assert.ts";
import { cleanLine } from "#base/folding.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { instantField } from "#kernel/declare/instant-field.ts";
import { courseLinkCreated } from "../events.ts";
import { managesCourse } from "../policy.ts";
import { courseIdField, idField } from "../schema.ts";
import { requireSections } from "../sections/section-members.ts";
import { operation } from "../tables.ts";
import { changedBy } from "../versions.ts";
import {
  courseLinksMax,
  LinkRole,
  linkLabelField,
  linkMsDefault,
  linkMsMax,
  linkUsesMax,
  ShownCourseLink,
} from "./course-link-schema.ts";
import { addressOfLink, linksOf, newLinkSecret } from "./course-links.ts";

/** Creates an invitation link. People who open it sign in and are enrolled, until it expires, is used up or revoked. */
export const createCourseLink = operation({
  name: "courses.createCourseLink",
  summary: "Creates a link that people at the school can use to join a course with a certain role.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    label: linkLabelField,
    role: LinkRole.default("student"),
    sectionId: idField("a section that people join with it").optional(),
    expiresAt: instantField("end", "At most a year from now. Default: in two weeks.").optional(),
    usesMax: z
      .int()
      .min(1)
      .max(linkUsesMax)
      .nullable()
      .default(null)
      .meta({ description: "The maximum number of people who can join. Null for unlimited." }),
  }),
  output: ShownCourseLink,
  policy: managesCourse,
  refusals: { too_many_links: "failed_precondition" },
  examples: [
    {
      summary: "A link for 30 exchange students",
      input: {
        courseId: "01a1fc9d-feda-7000-ab33-c7ffadd4fa47",
        label: "Exchange students",
        usesMax: 30,
      },
    },
  ],
  prepare: async ({ random, services }) => newLinkSecret(random, services),
  async handle({ input, actor, tx, now, newId, facts, emit }) {
    const expiresAt = input.expiresAt ?? now + linkMsDefault;
    if (expiresAt <= now) throw invalidField("expiresAt", "Choose a time in the future.");
    if (expiresAt > now + linkMsMax)
      throw invalidField("expiresAt", "A link can be valid for at most a year.");
    if (input.sectionId !== undefined)
      await requireSections(tx, input.courseId, "sectionId", [input.sectionId]);
    const { count } = await tx
      .selectFrom("course_links")
      .select((each) => each.fn.countAll<number>().as("count"))
      .where("course_id", "=", input.courseId)
      .where("revoked_at", "is", null)
      .where("expires_at", ">", now)
      .executeTakeFirstOrThrow();
    if (Number(count) >= courseLinksMax)
      throw new Refusal(
        "too_many_links",
        `A course can have at most ${courseLinksMax} active links. Revoke one you no longer need.`,
      );
    const row = {
      id: newId(),
      course_id: input.courseId,
      label: cleanLine(input.label),
      role: input.role,
      section_id: input.sectionId ?? null,
      secret_id: facts.secretId,
      secret_hash: facts.secretHash,
      uses: 0,
      uses_max: input.usesMax,
      expires_at: expiresAt,
      made_by: changedBy(actor),
      made_at: now,
      revoked_at: null,
      revoked_by: null,
    };
    await tx.insertInto("course_links").values(row).execute();
    emit(courseLinkCreated, { linkId: row.id, courseId: row.course_id });
    const [link] = await linksOf(tx, [row], now);
    return { link: present(link, "one row makes one link"), secretId: row.secret_id };
  },
  secrets: { address: async ({ output, services }) => addressOfLink(services, output.secretId) },
});
