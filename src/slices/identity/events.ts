/** Events about identity. They name people only by id. */
import { eventType } from "#kernel/declare/event.ts";

export const schoolSetUp = eventType<{ personId: string }>("school.set_up");
export const schoolUpdated = eventType<Record<string, never>>("school.updated");
export const personAdded = eventType<{ personId: string }>("person.added");
/** A person's name, email address or roles have changed. */
export const personUpdated = eventType<{ personId: string }>("person.updated");
/** Someone accepted an invitation and can now sign in. */
export const personJoined = eventType<{ personId: string }>("person.joined");
export const personActivated = eventType<{ personId: string }>("person.activated");
export const personDeactivated = eventType<{ personId: string }>("person.deactivated");
/** Everything of `personId` now belongs to `intoId`. */
export const personMerged = eventType<{ personId: string; intoId: string }>("person.merged");
/** An admin can now download the person's data. */
export const personExported = eventType<{ personId: string; adminId: string }>("person.exported");
export const passwordChanged = eventType<{ personId: string }>("password.changed");
/** A session ended early. Connections for it must be closed. */
export const sessionRevoked = eventType<{ sessionId: string; personId: string }>("session.revoked");
export const accessTokenRevoked = eventType<{ accessTokenId: string; personId: string }>(
  "access_token.revoked",
);
/** Someone has let the AI assistant at `host` read these courses. */
export const assistantConnected = eventType<{
  accessTokenId: string;
  personId: string;
  host: string;
  courseIds: string[];
}>("assistant.connected");
export const keysRotated = eventType<Record<string, never>>("keys.rotated");
export const twoStepTurnedOn = eventType<{ personId: string }>("two_step.turned_on");
export const twoStepTurnedOff = eventType<{ personId: string }>("two_step.turned_off");
/** No one can find the person anymore. Their data is being erased. */
export const personErasureBegun = eventType<{ erasureId: string }>("person.erasure_begun");
/** Only ids in the audit trail are left of the person. */
export const personErased = eventType<{ erasureId: string }>("person.erased");
export const externalIdentityLinked = eventType<{ externalIdentityId: string; personId: string }>(
  "external_identity.linked",
);
export const externalIdentityUnlinked = eventType<{ externalIdentityId: string; personId: string }>(
  "external_identity.unlinked",
);
