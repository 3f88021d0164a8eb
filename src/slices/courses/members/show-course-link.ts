import { z } from "zod";
import { present } from "#base/assert.ts";
import { operation } from "../tables.ts";
import { courseLinkIdField, ShownCourseLink } from "./course-link-schema.ts";
import { addressOfLink, linksOf } from "./course-links.ts";
import { managesCourseOfLink } from "./member-policy.ts";

/**
 * Returns the address of an invitation link again. It is a command, because only commands can use secrets and the audit
 * trail should record it.
 */
export const showCourseLink = operation({
  name: "courses.showCourseLink",
  summary: "Returns the address of a join link again.",
  kind: "command",
  input: z.strictObject({ linkId: courseLinkIdField }),
  output: ShownCourseLink,
  policy: managesCourseOfLink,
  async handle({ found: { row }, tx, now }) {
    const [link] = await linksOf(tx, [row], now);
    return { link: present(link, "one row makes one link"), secretId: row.secret_id };
  },
  secrets: { address: async ({ output, services }) => addressOfLink(services, output.secretId) },
});
