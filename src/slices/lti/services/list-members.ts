import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { CourseRole } from "#contributions/membership.ts";
import { decodeCursor, encodeCursor, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { systemOnly } from "#kernel/declare/policy.ts";
import { directory, withoutConsent } from "#slices/consent/api.ts";
import { courseName, membersOfCourse, rolesIn } from "#slices/courses/api.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import { identityClaims } from "../links/launch-claims.ts";
import { fullRole, ltiRoles } from "../protocol/claims.ts";
import { operation } from "../tables.ts";
import { callerFields, requireToolInCourse } from "./access.ts";

const Member = z.object({
  user_id: z.string(),
  roles: z.array(z.string()),
  status: z.enum(["Active", "Inactive"]),
  name: z.string().optional(),
  email: z.string().optional(),
});

/** Names and Role Provisioning Services 2.0. Observers are left out, because they can't open tools. */
export const listMembers = operation({
  name: "lti.listMembers",
  summary: "Lists the people in a course for a tool.",
  kind: "read",
  input: z.strictObject({ ...callerFields, role: z.string().nullable(), ...pageFields }),
  output: pageOf(Member).extend({
    context: z.object({ id: z.string(), label: z.string(), title: z.string() }),
    toolName: z.string(),
  }),
  policy: systemOnly,
  async handle({ input, db, now }) {
    const { courseId, role, limit, cursor } = input;
    const tool = await requireToolInCourse(db, input, exactTime(now));
    const { code: label, title } = await courseName(db, courseId);
    const context = { id: courseId, label, title };
    const roles = CourseRole.options.filter(
      (each) => each !== "observer" && (role === null || ltiRoles[each].includes(fullRole(role))),
    );
    if (roles.length === 0) return { context, toolName: tool.name, items: [], nextCursor: null };
    const after = cursor === undefined ? "" : decodeCursor(cursor, ["text"])[0];
    const { personIds, next } = await membersOfCourse(db, { courseId, roles, after, limit });
    const people = await peopleByIds(db, personIds);
    const unlisted = await withoutConsent(db, directory, personIds);
    const items = [...(await rolesIn(db, courseId, personIds))].flatMap(([personId, courseRole]) => {
      const person = people.get(personId);
      if (person === undefined) return [];
      const status = person.active ? ("Active" as const) : ("Inactive" as const);
      return {
        user_id: personId,
        roles: [...ltiRoles[courseRole]],
        status,
        ...identityClaims(tool, person, !unlisted.has(personId)),
      };
    });
    return { context, toolName: tool.name, items, nextCursor: next === null ? null : encodeCursor([next]) };
  },
});
