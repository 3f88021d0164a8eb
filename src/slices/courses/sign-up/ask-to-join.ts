import type { Kysely } from "kysely";
import { z } from "zod";
import { dayMs } from "#base/time-units.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { anyone } from "#kernel/declare/policy.ts";
import {
  checkFirstCredential,
  emailField,
  firstCredentialRefusals,
  foldEmail,
  NewPasskey,
  nameField,
  newPasswordField,
  newUsername,
  personByEmail,
  placeOf,
  spendFirstCredential,
} from "#slices/identity/api.ts";
import { joinRequested } from "../events.ts";
import { type CoursesTables, operation } from "../tables.ts";
import { checkEntrance, entranceRefusals, openEntrance } from "./entrance.ts";
import { waitingIn } from "./join-requests.ts";
import { codeOrLinkField, joinRequestMs, waitingPerCourseMax, waitingPerNetworkMax } from "./schema.ts";

type Db = Kysely<CoursesTables>;

/** Puts a stranger on a course's waiting list. It creates no account, and the answer is the same for every email address. */
export const askToJoin = operation({
  name: "courses.askToJoin",
  summary: "Asks for a student's account with a join code. You can sign in once an instructor admits you.",
  kind: "command",
  input: z.strictObject({
    joinCode: codeOrLinkField,
    name: nameField,
    email: emailField.optional().meta({
      description: "Gets a link once you're admitted. Until you confirm it, you sign in with your username.",
    }),
    password: newPasswordField.optional(),
    passkey: z
      .strictObject({ challengeId: z.uuid(), made: NewPasskey })
      .meta({ id: "JoinPasskey" })
      .optional()
      .meta({ description: "Instead of a password. See `beginJoinPasskey`." }),
  }),
  output: z.object({
    requestId: z.string(),
    username: z.string().meta({ description: "Send this as `email` when you sign in." }),
  }),
  policy: anyone,
  refusals: { ...entranceRefusals, ...firstCredentialRefusals },
  queue: "join_requests",
  auditsRefusals: false,
  async prepare(context) {
    const { input, services, read, origin, now } = context;
    const { course } = await checkEntrance(context, "ask");
    if (input.email !== undefined && services.mailer.kind !== "smtp")
      throw invalidField("email", "This school doesn't send email, so it can't confirm an address.");
    // Checked before the slow hash. `handle` checks again.
    await read((db) => requireRoomToWait(db, course.id, placeOf(origin.address), now));
    return checkFirstCredential(context);
  },
  async handle({ input, tx, slices, facts: credential, origin, now, newId, random, emit }) {
    const { course, linkId } = await openEntrance(tx, { joinCode: input.joinCode, slices, now });
    const place = placeOf(origin.address);
    await requireRoomToWait(tx, course.id, place, now);
    await spendFirstCredential(tx, credential);
    const requestId = newId();
    const username = await newUsername(input.name, random, (each) => isTaken(tx, each));
    await tx
      .insertInto("join_requests")
      .values({
        id: requestId,
        course_id: course.id,
        link_id: linkId,
        name: input.name,
        username,
        email: input.email === undefined ? null : foldEmail(input.email),
        credential,
        place,
        expires_at: now + joinRequestMs,
      })
      .execute();
    // A request counts as a use, so that no more people wait than the link allows.
    if (linkId !== null)
      await tx
        .updateTable("course_links")
        .set((each) => ({ uses: each("uses", "+", 1) }))
        .where("id", "=", linkId)
        .execute();
    emit(joinRequested, { courseId: course.id, day: Math.floor(now / dayMs) });
    return { requestId, username };
  },
});

async function requireRoomToWait(db: Db, courseId: string, place: string, now: number): Promise<void> {
  const places = await waitingIn(db, courseId, now).select("place").execute();
  const fromHere = places.filter((row) => row.place === place);
  if (places.length >= waitingPerCourseMax || fromHere.length >= waitingPerNetworkMax)
    throw new Refusal(
      "rate_limited",
      "Too many people are waiting to join this course. Ask your instructor to admit or decline them.",
    );
}

async function isTaken(db: Db, username: string): Promise<boolean> {
  const reserved = db.selectFrom("join_requests").select("id").where("username", "=", username);
  return (await reserved.executeTakeFirst()) !== undefined || (await personByEmail(db, username)) !== null;
}
