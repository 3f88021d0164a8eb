/** What an instructor has chosen in a tool comes back as a signed message (Deep Linking 2.0 §4.5), and becomes links. */

import { z } from "zod";
import { cleanLine } from "#base/folding.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { redirectTo } from "#kernel/declare/endpoint.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { systemOnly } from "#kernel/declare/policy.ts";
import type { Step } from "#kernel/declare/step.ts";
import { isCourseStaff } from "#slices/courses/api.ts";
import { actorOfPerson } from "#slices/identity/api.ts";
import { findLaunch, updateLaunch } from "../launches/launches.ts";
import { claim, ltiVersion, messageType } from "../protocol/claims.ts";
import {
  invalidMessage,
  messageRefusals,
  parseMessage,
  peekAt,
  verifyMessage,
} from "../protocol/messages.ts";
import { browserEndpoint } from "../protocol/pages.ts";
import { paths } from "../protocol/paths.ts";
import { orBlank, sentInstant } from "../protocol/values.ts";
import { choosingMs, contentItemsMax, messageLengthMax, titleLengthMax, urlField } from "../schema.ts";
import { insertLineItem, SentLineItem } from "../services/line-items.ts";
import { type LtiLaunchesTable, type LtiTables, type LtiToolsTable, operation } from "../tables.ts";
import { customColumn, findEnabledTool, sentCustom } from "../tools/tools.ts";
import { courseFullRefusals, insertLink, workPath } from "./links.ts";

const ContentItem = z.object({
  type: z.literal("ltiResourceLink"),
  title: z.string().nullish(),
  url: orBlank(urlField("")),
  custom: sentCustom,
  lineItem: orBlank(SentLineItem.extend({ label: z.string().nullish() })),
  submission: orBlank(z.object({ endDateTime: sentInstant })),
});

const responseFrom = (tool: LtiToolsTable) =>
  z.object({
    [claim.messageType]: z.literal(messageType.deepLinkingResponse),
    [claim.version]: z.literal(ltiVersion),
    [claim.deploymentId]: z.literal(tool.id),
    [claim.contentItems]: z
      .array(ContentItem)
      .max(contentItemsMax)
      .nullish()
      .transform((items) => items ?? []),
    [claim.errorMessage]: z.string().nullish(),
  });

const isWaiting = (launch: LtiLaunchesTable | undefined, now: number): launch is LtiLaunchesTable =>
  launch?.message_type === messageType.deepLinking &&
  launch.state === "sent" &&
  now < launch.created_at + choosingMs;

const notWaiting = () => invalidMessage("This choice was already added, or has expired.");
const notTeaching = () => invalidMessage("You no longer teach this course.");

export const acceptDeepLinks = operation({
  name: "lti.acceptDeepLinks",
  summary: "Adds the links that an instructor has chosen in a tool.",
  kind: "command",
  input: z.strictObject({ jwt: z.string().max(messageLengthMax) }),
  output: z.object({ courseId: z.string(), problem: z.string().nullable() }),
  policy: systemOnly,
  refusals: { ...messageRefusals, ...courseFullRefusals, course_archived: "failed_precondition" },
  async prepare({ input: { jwt }, read, services, now }) {
    const claims = await peekAt(jwt);
    const launchId = z.uuid().safeParse(claims?.[claim.data]).data;
    if (launchId === undefined) throw notWaiting();
    const launch = await read((db) => findLaunch(db, launchId, "outgoing"));
    const tool = launch && (await read((db) => findEnabledTool(db, launch.registration_id)));
    if (!isWaiting(launch, now) || tool === undefined) throw notWaiting();
    const found = { launchId, tool, response: claims };
    try {
      const expected = { jwksUrl: tool.jwks_url, issuer: tool.id, audience: [services.publicUrl()] };
      const verified = await verifyMessage(jwt, { ...expected, outbound: services.outbound, now });
      const response = parseMessage(responseFrom(tool), verified, "The tool's response");
      const error = response[claim.errorMessage];
      if (error && response[claim.contentItems].length === 0)
        throw invalidMessage(cleanLine(`The tool says: ${error}`));
      return { ...found, items: response[claim.contentItems], problem: null };
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      return { ...found, items: [], problem: error.message };
    }
  },
  async handle(context) {
    const { tx, now } = context;
    const { launchId, tool, items, response, problem } = context.facts;
    const launch = await findLaunch(tx, launchId, "outgoing");
    if (!isWaiting(launch, now)) throw notWaiting();
    const { course_id: courseId, person_id: personId } = launch;
    if (courseId === null || personId === null) throw notTeaching();
    const actor = await actorOfPerson(tx, personId);
    const decision = actor && (await isCourseStaff.decide({ actor, input: { courseId }, database: tx, now }));
    if (!actor || !decision?.allowed) throw notTeaching();
    if (decision.closed !== null) throw decision.closed;
    // After a problem, the launch keeps waiting for a response, so that a forged one can't spoil the real one.
    await updateLaunch(tx, launchId, { response, problem, state: problem === null ? "returned" : "sent" });
    for (const item of items) await addItem({ ...context, actor }, item, { tool, courseId });
    return { courseId, problem };
  },
});

async function addItem(
  step: Step<LtiTables> & { readonly actor: Actor },
  item: z.output<typeof ContentItem>,
  { tool, courseId }: { tool: LtiToolsTable; courseId: string },
): Promise<void> {
  const id = step.newId();
  const title = cleanLine(item.title ?? "").slice(0, titleLengthMax) || tool.name;
  const place = { course_id: courseId, tool_id: tool.id };
  await insertLink(step, { id, ...place, title, url: item.url ?? null, custom: customColumn(item.custom) });
  if (item.lineItem == null || !tool.sends_grades) return;
  await insertLineItem(step, place, {
    ...item.lineItem,
    label: item.lineItem.label?.trim() || title,
    resourceLinkId: id,
    endDateTime: item.submission?.endDateTime || item.lineItem.endDateTime,
  });
}

export const deepLinkReturnEndpoint = browserEndpoint({
  title: "Couldn't add this to your course",
  path: paths.deepLinkReturn,
  methods: ["POST"],
  async handle({ form, call }) {
    const { courseId, problem } = await call(acceptDeepLinks, { jwt: form.get("JWT") ?? "" });
    if (problem !== null) throw invalidMessage(problem);
    return redirectTo(workPath(courseId));
  },
});
