/** Where a launch from a platform leads, once its person is signed in. */

import { z } from "zod";
import { cleanLine } from "#base/folding.ts";
import { launchable } from "#contributions/launchable.ts";
import { pathField, subjectKindField, type Viewing } from "#contributions/subject.ts";
import { tablesOf } from "#engines/store/port.ts";
import { withFact } from "#kernel/access/explain-policy.ts";
import { type Contributors, gather } from "#kernel/contributions/point.ts";
import { allow, type Decision, denyNotFound, isPerson, signedInPolicy } from "#kernel/declare/policy.ts";
import { workInGradebook } from "#slices/activities/api.ts";
import { idField } from "#slices/courses/api.ts";
import { claim } from "../protocol/claims.ts";
import { choosingMs, titleLengthMax } from "../schema.ts";
import { type LtiTables, operation } from "../tables.ts";
import { activityParameter, type Incoming, loadIncoming } from "./launch-message.ts";

export const cameByLaunch = signedInPolicy<{ readonly launchId: string }, Incoming>(
  "came by this launch within the last hour",
  async ({ actor, input, database, now }) => {
    const found = await loadIncoming(tablesOf<LtiTables>(database), input.launchId);
    const isOwn = found !== null && isPerson(actor, found.launch.person_id);
    const decision: Decision<Incoming> =
      isOwn && now < found.launch.created_at + choosingMs ? { ...allow, found } : denyNotFound("launch");
    return withFact(decision, "launch", input.launchId, { exists: found !== null, own: isOwn });
  },
);

const Activity = z
  .object({
    activityId: z.string(),
    kind: subjectKindField,
    title: z.string(),
    path: pathField,
    pointsMax: z.number().nullable().meta({ description: "Null if it has no column in the gradebook." }),
  })
  .meta({ id: "LaunchableActivity" });

/** What a platform can link to in a course, as far as this person sees it. */
export async function activitiesIn(
  viewing: Viewing,
  slices: Contributors,
  courseId: string,
): Promise<z.output<typeof Activity>[]> {
  const columns = await workInGradebook({ ...viewing, slices }, courseId);
  const points = new Map(columns.map((row) => [row.id, row.points_max_hundredths / 100]));
  return gather(launchable.of(slices), async ({ about, idsIn }) => {
    const ids = await idsIn(viewing, courseId);
    const seen = ids.length === 0 ? [] : [...(await about.seenBy(viewing, ids))];
    return seen.map(([id, { title }]) => ({
      activityId: id,
      kind: about.kind,
      title,
      path: about.path({ courseId, id }),
      pointsMax: points.get(id) || null,
    }));
  });
}

/** The platform's name for its course. */
export function contextTitle({ message }: Incoming): string {
  const { id, title, label } = message[claim.context];
  return cleanLine(title || label || id).slice(0, titleLengthMax);
}

export const getArrival = operation({
  name: "lti.getArrival",
  summary: "Says where a launch from another LMS leads, or what must be chosen first.",
  kind: "read",
  input: z.strictObject({ launchId: idField("the launch") }),
  output: z
    .object({
      next: z.enum(["open", "unavailable", "connect", "wait", "select", "selected"]).meta({
        description:
          "`unavailable`: you can't see the linked activity. `connect`: choose the course. `wait`: an instructor must do that.",
      }),
      platformName: z.string(),
      contextTitle: z.string().meta({ description: "The platform's title of its course." }),
      contextLabel: z.string(),
      path: pathField.nullable(),
      activities: z.array(Activity).meta({ description: "What you can select." }),
      acceptsMany: z.boolean(),
    })
    .meta({ id: "LtiArrival" }),
  policy: cameByLaunch,
  underView: "closed",
  async handle({ found, actor, db, now, slices }) {
    const { launch, platform, message, connection, role } = found;
    const settings = message[claim.deepLinking];
    const arrival = {
      platformName: platform.name,
      contextTitle: contextTitle(found),
      contextLabel: cleanLine(message[claim.context].label ?? ""),
      path: null,
      activities: [],
      acceptsMany: settings?.accept_multiple === true,
    };
    if (connection === null) return { ...arrival, next: role === "instructor" ? "connect" : "wait" } as const;
    if (launch.state === "returned") return { ...arrival, next: "selected" } as const;
    const activities = await activitiesIn({ database: db, actor, now }, slices, connection.course_id);
    if (settings != null && found.isTeaching) return { ...arrival, next: "select", activities } as const;
    const wanted = message[claim.custom][activityParameter];
    const activity = activities.find(({ activityId }) => activityId === wanted);
    const path = activity?.path ?? `/courses/${connection.course_id}`;
    return {
      ...arrival,
      next: wanted === undefined || activity !== undefined ? "open" : "unavailable",
      path,
    } as const;
  },
});
