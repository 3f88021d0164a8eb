/** What a tool is told in a launch. Names and email addresses are only included if the admin and the person allow it. */

import type { Kysely } from "kysely";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { directory, hasConsent } from "#slices/consent/api.ts";
import { courseName, roleOf } from "#slices/courses/api.ts";
import { type Person, personById, schoolSettings } from "#slices/identity/api.ts";
import { administratorRole, claim, gradeScopes, ltiRoles, ltiVersion } from "../protocol/claims.ts";
import { paths } from "../protocol/paths.ts";
import { lineItemsIn, lineItemUrl } from "../services/line-items.ts";
import type { LtiLaunchesTable, LtiLinksTable, LtiTables, LtiToolsTable } from "../tables.ts";
import { linkSubject, workPath } from "./links.ts";

export interface OutgoingLaunch {
  readonly issuer: string;
  readonly launch: LtiLaunchesTable;
  readonly tool: LtiToolsTable;
  /** Null for deep linking. */
  readonly link: LtiLinksTable | null;
}

/** The claims about a person, in launches and in the list of members. `isListed`: their consent to `directory`. */
export function identityClaims(
  tool: LtiToolsTable,
  { name, email }: Person,
  isListed: boolean,
): { name?: string; email?: string } {
  return tool.shares_identity && isListed ? { name, email } : {};
}

/** The claims of the ID token, except the nonce and the times. */
export async function launchClaims(db: Kysely<LtiTables>, outgoing: OutgoingLaunch): Promise<JsonObject> {
  const { issuer, launch, tool, link } = outgoing;
  const course = await courseName(db, present(launch.course_id, "an outgoing launch has a course"));
  const { courseId } = course;
  const person = present(
    await personById(db, present(launch.person_id, "an outgoing launch has a person")),
    "the person is signed in",
  );
  const role = await roleOf(db, courseId, person.id);
  const identity = identityClaims(tool, person, await hasConsent(db, directory, person.id));
  const variables = new Map([
    ["$User.id", person.id],
    ["$Person.name.full", identity.name],
    ["$Person.email.primary", identity.email],
    ["$Context.id", courseId],
    ["$Context.label", course.code],
    ["$Context.title", course.title],
    ["$ResourceLink.id", link?.id],
    ["$ResourceLink.title", link?.title],
    ["$ResourceLink.id.history", link?.source_id ?? ""],
  ]);
  const custom = Object.entries({ ...tool.custom, ...link?.custom });
  return {
    iss: issuer,
    aud: tool.id,
    azp: tool.id,
    sub: person.id,
    ...identity,
    [claim.messageType]: launch.message_type,
    [claim.version]: ltiVersion,
    [claim.deploymentId]: tool.id,
    [claim.roles]: [
      ...(role === null ? [] : ltiRoles[role]),
      ...(person.roles.includes("admin") ? [administratorRole] : []),
    ],
    [claim.context]: {
      id: courseId,
      label: course.code,
      title: course.title,
      type: ["http://purl.imsglobal.org/vocab/lis/v2/course#CourseOffering"],
    },
    [claim.platform]: {
      guid: new URL(issuer).host,
      name: (await schoolSettings(db))?.name ?? "",
      url: issuer,
      product_family_code: "lyceum",
    },
    [claim.presentation]: {
      document_target: "window",
      return_url: issuer + (link === null ? workPath(courseId) : linkSubject.path({ courseId, id: link.id })),
    },
    // A variable that we don't know, or may not reveal, is sent as it is (LTI Core §5.4.6.1).
    [claim.custom]: Object.fromEntries(custom.map(([name, value]) => [name, variables.get(value) ?? value])),
    ...messageClaims(outgoing),
    ...(await serviceClaims(db, outgoing, courseId)),
  };
}

function messageClaims({ issuer, launch, tool, link }: OutgoingLaunch): JsonObject {
  if (link !== null)
    return {
      [claim.targetLinkUri]: link.url ?? tool.launch_url,
      [claim.resourceLink]: { id: link.id, title: link.title },
    };
  return {
    [claim.targetLinkUri]: tool.deep_link_url,
    [claim.deepLinking]: {
      deep_link_return_url: issuer + paths.deepLinkReturn,
      accept_types: ["ltiResourceLink"],
      accept_presentation_document_targets: ["window"],
      accept_multiple: true,
      accept_lineitem: tool.sends_grades,
      auto_create: true,
      data: launch.id,
    },
  };
}

async function serviceClaims(
  db: Kysely<LtiTables>,
  { issuer, tool, link }: OutgoingLaunch,
  courseId: string,
): Promise<JsonObject> {
  const claims: JsonObject = {};
  if (tool.reads_members)
    claims[claim.members] = {
      context_memberships_url: issuer + paths.members(courseId),
      service_versions: ["2.0"],
    };
  if (tool.sends_grades) {
    const [only, another] = (await lineItemsIn(db, courseId)).filter((item) => item.parent_id === link?.id);
    claims[claim.grades] = {
      scope: gradeScopes,
      lineitems: issuer + paths.lineItems(courseId),
      ...(only !== undefined && another === undefined && { lineitem: lineItemUrl(issuer, only) }),
    };
  }
  return claims;
}
