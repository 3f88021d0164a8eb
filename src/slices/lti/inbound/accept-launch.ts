/** The second step of a launch from a platform: its ID token is checked and recorded. No one is signed in yet. */
import { z } from "zod";
import { minuteMs } from "#base/time-units.ts";
import { redirectTo } from "#kernel/declare/endpoint.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { systemOnly } from "#kernel/declare/policy.ts";
import type { Services } from "#kernel/declare/services.ts";
import { emailField, foldEmail } from "#slices/identity/api.ts";
import { insertLaunch } from "../launches/launches.ts";
import { findPlatform, platformOfRow } from "../platforms/platforms.ts";
import { claim, messageType } from "../protocol/claims.ts";
import {
  invalidMessage,
  messageRefusals,
  nonceId,
  parseMessage,
  peekAt,
  spendNonce,
  verifyMessage,
} from "../protocol/messages.ts";
import { browserEndpoint } from "../protocol/pages.ts";
import { paths } from "../protocol/paths.ts";
import { messageLengthMax, type Platform } from "../schema.ts";
import { operation } from "../tables.ts";
import { LaunchMessage } from "./launch-message.ts";
import { nonceFor, statePurpose } from "./login.ts";

/** Anyone can send a bad token, so the debugger only keeps this many for each platform. */
const failuresKept = { attemptsMax: 30, windowMs: 10 * minuteMs };

/** Returns the key that signed. */
async function check(
  idToken: string,
  platform: Platform,
  { nonce, outbound, now }: { nonce: string; outbound: Services["outbound"]; now: number },
): Promise<string> {
  const { jwksUrl, issuer, clientId, deploymentIds } = platform;
  const claims = await verifyMessage(idToken, { jwksUrl, issuer, audience: [clientId], outbound, now });
  const message = parseMessage(LaunchMessage, claims, "The ID token");
  const isForOthersToo = [message.aud].flat().length > 1;
  if ((isForOthersToo || message.azp !== undefined) && message.azp !== clientId)
    throw invalidMessage("The token was issued to another client: its azp isn't our client id.");
  if (message.nonce !== nonce) throw invalidMessage("The token's nonce isn't the one that we sent.");
  const deploymentId = message[claim.deploymentId];
  if (deploymentIds.length > 0 && !deploymentIds.includes(deploymentId))
    throw invalidMessage(`The deployment ${deploymentId} isn't among those that are registered.`);
  return claims.signedBy;
}

export const acceptLaunch = operation({
  name: "lti.acceptLaunch",
  summary: "Checks a platform's ID token, and records the launch.",
  kind: "command",
  input: z.strictObject({ idToken: z.string().max(messageLengthMax), state: z.string() }),
  output: z.object({ launchId: z.string(), problem: z.string().nullable() }),
  policy: systemOnly,
  refusals: messageRefusals,
  async prepare({ input: { idToken, state }, read, services, now }) {
    const { tokens, outbound, limiter } = services;
    const begun = await tokens.open(statePurpose, state, now);
    const row = await read((db) => findPlatform(db, String(begun?.platformId)));
    if (begun === null || row?.enabled !== true)
      throw invalidMessage("This launch has expired, or didn't start here.");
    const nonce = nonceFor(tokens, state);
    const checked = await check(idToken, platformOfRow(row), { nonce, outbound, now }).then(
      (signedBy) => ({ signedBy, problem: null }),
      (error: unknown) => {
        const key = `lti failure ${row.id}`;
        if (!(error instanceof Refusal) || limiter.wait(key, failuresKept, now) !== null) throw error;
        limiter.count(key, now);
        return { signedBy: null, problem: error.message };
      },
    );
    const frame = typeof begun.frame === "string" ? begun.frame : null;
    return {
      platformId: row.id,
      version: row.version,
      frame,
      nonce,
      ...checked,
      claims: await peekAt(idToken),
    };
  },
  async handle(context) {
    const { platformId, version, frame, nonce, problem, signedBy, claims } = context.facts;
    if ((await findPlatform(context.tx, platformId))?.version !== version)
      throw invalidMessage("This launch has expired, or didn't start here.");
    if (problem === null && !(await spendNonce(context, nonceId("launch", nonce))))
      throw invalidMessage("This launch was already used.");
    const email = emailField.safeParse(claims?.email).data;
    const isDeepLinking = claims?.[claim.messageType] === messageType.deepLinking;
    const launchId = await insertLaunch(context, {
      direction: "incoming",
      registration_id: platformId,
      message_type: isDeepLinking ? messageType.deepLinking : messageType.resourceLink,
      state: problem === null ? "verified" : "failed",
      problem,
      email: email === undefined ? null : foldEmail(email),
      claims: claims && { ...claims, signedBy },
      return_key: frame,
    });
    // No audit entry for this step, because `completeLaunch` records the launch together with the person.
    context.skipAudit();
    return { launchId, problem };
  },
});

export const launchEndpoint = browserEndpoint({
  title: "Couldn't open Lyceum",
  path: paths.launch,
  methods: ["GET", "POST"],
  async handle({ form, call, services }) {
    const [idToken, state, error] = [form.get("id_token"), form.get("state") ?? "", form.get("error")];
    if (error !== null) throw invalidMessage(`The platform says: ${form.get("error_description") ?? error}`);
    if (idToken === null) throw invalidMessage("Open this from your course in the other LMS.");
    const { launchId, problem } = await call(acceptLaunch, { idToken, state });
    if (problem !== null) throw invalidMessage(problem);
    return redirectTo(`/launch#${launchId}.${nonceFor(services.tokens, state)}`);
  },
});
