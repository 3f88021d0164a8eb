/** Registrations and messages for tests. */
import type { JsonObject } from "#base/json.ts";
import { claim, ltiVersion, messageType } from "./protocol/claims.ts";

/** A tool that may do everything. */
export function toolAt(origin: string) {
  return {
    name: "Star Lab",
    loginUrl: `${origin}/login`,
    launchUrl: `${origin}/launch`,
    deepLinkUrl: `${origin}/choose`,
    jwksUrl: `${origin}/jwks`,
    sharesIdentity: true,
    sendsGrades: true,
    readsMembers: true,
  };
}

export function platformAt(issuer: string) {
  return {
    name: "Canvas",
    issuer,
    clientId: "lyceum",
    deploymentIds: ["1"],
    authUrl: `${issuer}/authorize`,
    tokenUrl: `${issuer}/token`,
    jwksUrl: `${issuer}/jwks`,
  };
}

/** The claims of a student's launch from that platform. */
export function launchMessage(issuer: string, nonce: string): JsonObject {
  return {
    iss: issuer,
    aud: "lyceum",
    sub: "student-1",
    nonce,
    name: "Sam Okoro",
    [claim.messageType]: messageType.resourceLink,
    [claim.version]: ltiVersion,
    [claim.deploymentId]: "1",
    [claim.roles]: ["http://purl.imsglobal.org/vocab/lis/v2/membership#Learner"],
    [claim.context]: { id: "course-1", title: "Astronomy" },
    [claim.resourceLink]: { id: "link-1" },
  };
}
