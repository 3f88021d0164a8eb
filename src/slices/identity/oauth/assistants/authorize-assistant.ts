/** The two steps of the page on which an instructor connects an AI assistant. */
import { hash } from "node:crypto";
import { z } from "zod";
import { minuteMs } from "#base/time-units.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import type { PrepareContext } from "#kernel/declare/operation.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { insertAccessToken } from "../../access-tokens/access-tokens.ts";
import type { CoursesTaughtBy } from "../../courses-taught.ts";
import { assistantConnected } from "../../events.ts";
import { signedInThemselves } from "../../policy.ts";
import { TaughtCourse, tokenLimitFields } from "../../schema.ts";
import { requireAssistantAllowed } from "../../school/school.ts";
import { type IdentityTables, operation } from "../../tables.ts";
import { codeChallengeField } from "../authorize-cli.ts";
import {
  clientIdLengthMax,
  findClient,
  hostOf,
  isLoopback,
  isOurResource,
  redirectLengthMax,
  redirectsTo,
} from "./clients.ts";

const codeMs = 5 * minuteMs;

/** The parameters of the authorization request (RFC 6749 §4.1.1). */
const AuthorizationRequest = z.strictObject({
  clientId: z.string().max(clientIdLengthMax),
  redirectUri: z.string().max(redirectLengthMax),
  resource: z.string().max(redirectLengthMax).optional(),
});

const refusals = { invalid_client: "failed_precondition", teaches_no_course: "forbidden" } as const;

async function checkRequest(
  coursesTaughtBy: CoursesTaughtBy,
  {
    input,
    actor,
    now,
    read,
    services,
  }: PrepareContext<IdentityTables, z.output<typeof AuthorizationRequest>>,
) {
  const host = URL.canParse(input.redirectUri) ? hostOf(input.redirectUri) : "";
  await read((db) => requireAssistantAllowed(db, host));
  const courses = await read((db) => coursesTaughtBy(db, personOf(actor).personId, ["instructor"]));
  if (courses.length === 0)
    throw new Refusal("teaches_no_course", "Only the instructors of a course can connect an AI assistant.", {
      kind: "forbidden",
    });
  const issuer = services.publicUrl();
  const client = await findClient(services, input.clientId, now);
  if (
    client === null ||
    !redirectsTo(client, input.redirectUri) ||
    !isOurResource(input.resource ?? null, issuer)
  )
    throw new Refusal(
      "invalid_client",
      "This link doesn't work. Remove the school from your assistant, and add it again.",
    );
  return { name: client.client_name, host, issuer, courses: [...courses] };
}

/** A command, because it can call the assistant's server. It changes nothing. */
export const checkAssistantWith = (coursesTaughtBy: CoursesTaughtBy) =>
  operation({
    name: "identity.checkAssistant",
    summary: "Checks an AI assistant's request to connect, and says who is asking.",
    kind: "command",
    input: AuthorizationRequest,
    output: z
      .object({
        name: z.string().meta({ description: "What it calls itself. No one has checked it." }),
        host: z
          .string()
          .nullable()
          .meta({ description: "Who gets access. Null for a program on your computer." }),
        issuer: z.string().meta({ description: "Send it to the assistant as `iss` (RFC 9207)." }),
        courses: z.array(TaughtCourse),
      })
      .meta({ id: "AssistantRequest" }),
    policy: signedInThemselves,
    refusals,
    prepare: (context) => checkRequest(coursesTaughtBy, context),
    async handle({ input, facts, skipAudit }) {
      skipAudit();
      return { ...facts, host: isLoopback(new URL(input.redirectUri)) ? null : facts.host };
    },
  });

/**
 * The connection is an access token, so it's listed, revoked and ended like any other. If its authorization code is never used,
 * it expires with that code.
 */
export const authorizeAssistantWith = (coursesTaughtBy: CoursesTaughtBy) =>
  operation({
    name: "identity.authorizeAssistant",
    summary: "Lets an AI assistant read some of your courses and write drafts for them.",
    kind: "command",
    input: AuthorizationRequest.extend({
      codeChallenge: codeChallengeField,
      courseIds: tokenLimitFields.courseIds
        .min(1, "Choose at least one course.")
        .meta({ description: "Courses that you teach." }),
      readsUnpublished: z
        .boolean()
        .default(false)
        .meta({ description: "Also materials that not all students can open." }),
      readsExams: z
        .boolean()
        .default(false)
        .meta({ description: "Also questions of exams and graded work, and unused ones." }),
    }),
    output: z
      .object({
        accessTokenId: z.string(),
        clientHash: z.string(),
        redirectUri: z.string(),
        codeChallenge: z.string(),
        code: z.string().meta({ description: "Works once, for five minutes, at /oauth/token." }),
      })
      .meta({ id: "AssistantAuthorization" }),
    policy: signedInThemselves,
    refusals: { ...refusals, too_many_access_tokens: "failed_precondition" },
    prepare: (context) => checkRequest(coursesTaughtBy, context),
    async handle(context) {
      const { input, now, facts, emit } = context;
      const { clientId, redirectUri, codeChallenge, readsUnpublished, readsExams } = input;
      const courseIds = [...new Set(input.courseIds)];
      if (!courseIds.every((id) => facts.courses.some((course) => course.id === id)))
        throw invalidField("courseIds", "Choose courses that you teach.");
      const { name, host } = facts;
      const { id, person_id: personId } = await insertAccessToken(context, {
        name,
        expiresAt: now + codeMs,
        limits: {
          readOnly: false,
          areas: [],
          courseIds,
          assistant: { name, host, readsUnpublished, readsExams },
        },
      });
      emit(assistantConnected, { accessTokenId: id, personId, host, courseIds });
      return { accessTokenId: id, clientHash: clientHashOf(clientId), redirectUri, codeChallenge };
    },
    secrets: {
      code: ({ output, services, now }) =>
        services.tokens.seal("assistant-code", { ...output, rotation: 0 }, now + codeMs),
    },
  });

/** Client ids are too long to be sealed into a code. */
export const clientHashOf = (clientId: string): string => hash("sha256", clientId, "base64url");
