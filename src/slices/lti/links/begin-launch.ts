/** The first step of launching a tool: OpenID Connect's login initiated by a third party (Security Framework §5.1.1.1). */

import { z } from "zod";
import type { Actor } from "#kernel/declare/actor.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { allowIf, denyNotFound, personOf } from "#kernel/declare/policy.ts";
import type { Step } from "#kernel/declare/step.ts";
import { courseIdField, idField, isCourseStaff, takesPart, teaches } from "#slices/courses/api.ts";
import { insertLaunch } from "../launches/launches.ts";
import { messageType } from "../protocol/claims.ts";
import { withQuery } from "../protocol/paths.ts";
import { NextUrl } from "../schema.ts";
import { type LtiLinksTable, type LtiTables, operation } from "../tables.ts";
import { findEnabledTool } from "../tools/tools.ts";
import { linkRows } from "./links.ts";

const refusals = { tool_unavailable: "failed_precondition" } as const;

/** Without a link, the tool is opened to choose content. */
async function begin(
  context: Step<LtiTables> & { readonly actor: Actor; readonly facts: { readonly issuer: string } },
  { courseId, toolId, link }: { courseId: string; toolId: string; link: LtiLinksTable | null },
): Promise<{ url: string }> {
  const tool = await findEnabledTool(context.tx, toolId);
  if (tool === undefined)
    throw new Refusal("tool_unavailable", "This tool is turned off. Ask an admin about it.");
  const target = link === null ? tool.deep_link_url : (link.url ?? tool.launch_url);
  if (target === null) throw new Refusal("tool_unavailable", "This tool has no content to choose from.");
  const { personId } = personOf(context.actor);
  const launchId = await insertLaunch(context, {
    direction: "outgoing",
    registration_id: tool.id,
    message_type: link === null ? messageType.deepLinking : messageType.resourceLink,
    state: "started",
    course_id: courseId,
    link_id: link?.id ?? null,
    person_id: personId,
  });
  // The hints aren't secret: they only work in a browser in which this person is signed in.
  const url = withQuery(tool.login_url, {
    iss: context.facts.issuer,
    login_hint: personId,
    lti_message_hint: launchId,
    target_link_uri: target,
    client_id: tool.id,
    lti_deployment_id: tool.id,
  });
  return { url };
}

export const beginLaunch = operation({
  name: "lti.beginLaunch",
  summary: "Starts to open a link to an LTI tool. Continue in a browser.",
  kind: "command",
  input: z.strictObject({ linkId: idField("the link") }),
  output: NextUrl,
  policy: linkRows.policy("teaches the link's course, or takes it and can see the link", ({ row, access }) =>
    !teaches(access) && !row.published
      ? denyNotFound("tool link")
      : allowIf(takesPart(access), "Observers can't open tools."),
  ),
  refusals,
  prepare: async ({ services }) => ({ issuer: services.publicUrl() }),
  handle(context) {
    const { row: link } = context.found;
    return begin(context, { courseId: link.course_id, toolId: link.tool_id, link });
  },
});

export const beginDeepLinking = operation({
  name: "lti.beginDeepLinking",
  summary: "Starts to choose content in an LTI tool for a course. Continue in a browser.",
  kind: "command",
  input: z.strictObject({ courseId: courseIdField, toolId: idField("the tool") }),
  output: NextUrl,
  policy: isCourseStaff,
  refusals,
  prepare: async ({ services }) => ({ issuer: services.publicUrl() }),
  handle: (context) => begin(context, { ...context.input, link: null }),
});
