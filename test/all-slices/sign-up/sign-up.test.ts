/** The join code is enough to get into a course, and it opens nothing else. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { dayMs, hourMs, minuteMs } from "#base/time-units.ts";
import { eachEngine, onSqlite } from "#engines/store/testing/each-engine.ts";
import { peoplePerCallMax } from "#shared/people-per-call.ts";
import { joinRequestMs, waitingPerNetworkMax } from "#slices/courses/sign-up/schema.ts";
import { personByEmail } from "#slices/identity/api.ts";
import { Authenticator, publicUrl } from "#slices/identity/passkeys/test-authenticator.ts";
import { type Asked, type Begun, openSchool, password, type School } from "./school.ts";

const hall = { address: "198.51.100.7" };
const elsewhere = { address: "203.0.113.9" };

/** Copies a request, because hashing hundreds of passwords would take seconds. */
async function crowd({ inStore }: School, { requestId }: Asked, count: number): Promise<Asked[]> {
  const row = await inStore((db) =>
    db.selectFrom("join_requests").selectAll().where("id", "=", requestId).executeTakeFirstOrThrow(),
  );
  const rows = Array.from({ length: count }, (_, at) => ({
    ...row,
    id: crypto.randomUUID(),
    username: `copy${1000 + at}`,
  }));
  await inStore((db) => db.insertInto("join_requests").values(rows).execute());
  return rows.map(({ id, username }) => ({ requestId: id, username }));
}

eachEngine("signing up with a join code", (engine) => {
  test("someone who waits has no account and sees nothing, and is a student once admitted", async (t) => {
    const school = await openSchool(t, engine);
    const { must, outcome, courseId, joinCode, teacher, admin } = school;
    const opened = await must(null, "courses.openJoinCode", { joinCode: joinCode.toLowerCase() });
    assert.deepEqual(opened, { title: "The sky", takesEmail: true, takesPasskey: true });
    const asked = await school.ask("Mía Núñez");
    assert.deepEqual(Object.keys(asked), ["requestId", "username"], "no token");
    assert.match(asked.username, /^mia\d{4}$/);
    assert.equal(await school.stateOf(asked), "waiting");
    assert.equal(
      await outcome(null, "identity.signIn", { email: asked.username, password }),
      "wrong_credentials",
    );
    assert.deepEqual(
      (await must<JsonObject>(admin.token, "identity.listPeople", { search: "mia" })).items,
      [],
    );
    assert.equal(
      await outcome(teacher, "courses.enrollPerson", { courseId, email: asked.username, role: "instructor" }),
      "unknown_person",
    );
    assert.deepEqual(await school.waiting(), [{ ...asked, name: "Mía Núñez", hasNamesake: false }]);
    await school.kernel.settle();
    assert.match(
      JSON.stringify(await must(teacher, "notifications.listNotifications", {})),
      /join_requested/,
    );

    const requestIds = [asked.requestId];
    assert.equal(
      await outcome(teacher, "courses.admitStudents", { courseId, requestIds, role: "instructor" }),
      "invalid_input",
    );
    assert.deepEqual(
      [await school.admit(asked), await school.admit(asked)],
      [{ admitted: 1 }, { admitted: 0 }],
    );
    assert.equal(await school.stateOf(asked), "admitted");
    const { token, person } = await school.signIn(asked.username.toUpperCase());
    assert.deepEqual(person.roles, ["student"]);
    assert.equal((await must<JsonObject>(token, "courses.getCourse", { courseId })).myRole, "student");
    assert.equal(await school.isLocked(token), false);

    await must(teacher, "courses.postAnnouncement", { courseId, title: "Welcome", body: "Hello" });
    await school.signIn(asked.username);
    await school.kernel.settle();
    school.clock.advance(hourMs);
    await school.kernel.settle();
    assert.deepEqual(
      school.mailer.sent.filter(({ to }) => !to.includes("@")),
      [],
      "nothing is mailed to a username",
    );
  });

  test("only the course's instructors decide, a namesake is pointed out, and a declined request is gone", async (t) => {
    const school = await openSchool(t, engine);
    const { must, outcome, courseId, otherInstructor } = school;
    const asked = await school.ask("hopper, GRACE.\u2800");
    const requestIds = [asked.requestId];
    const own = { courseId: (await school.createCourse(otherInstructor, "SEA")).courseId, requestIds };
    assert.deepEqual(await must(otherInstructor.token, "courses.admitStudents", own), { admitted: 0 });
    await must(otherInstructor.token, "courses.declineJoinRequests", own);
    assert.deepEqual(
      (await school.waiting()).map(({ hasNamesake }) => hasNamesake),
      [true],
    );
    const { secret } = await must<{ secret: string }>(school.teacher, "identity.createAccessToken", {
      name: "Bot",
    });
    assert.equal(await outcome(secret, "courses.admitStudents", { courseId, requestIds }), "forbidden");
    await must(school.teacher, "courses.declineJoinRequests", { courseId, requestIds });
    assert.equal(await school.stateOf(asked), "closed");
    assert.deepEqual(await school.admit(asked), { admitted: 0 });
  });

  test("a passkey is enough, once, and can't be removed while it's the only way in", async (t) => {
    const school = await openSchool(t, engine);
    const { must, outcome, joinCode } = school;
    const asked = await school.askWithPasskey("王小红");
    assert.match(asked.username, /^student\d{4}$/);
    assert.equal(await outcome(null, "courses.askToJoin", asked.input), "challenge_ended");
    await assert.rejects(school.signInWith(asked.phone), { code: "passkey_invalid" });
    const copy = await school.askWithPasskey(
      "A copy of it",
      Object.assign(new Authenticator(), { id: asked.phone.id }),
    );
    assert.deepEqual(await school.admit(asked, copy), { admitted: 1 });
    const { token, person } = await school.signInWith(asked.phone);
    assert.deepEqual([person.email, await school.isLocked(token)], [asked.username, false]);
    const { passkeys } = await must<{ passkeys: { id: string }[] }>(token, "identity.getSignInMethods", {});
    assert.equal(
      await outcome(token, "identity.removePasskey", {
        passkeyId: passkeys[0]?.id ?? "",
        currentPassword: "",
      }),
      "only_way_in",
    );

    const send = ({ challengeId, nonce, userHandle }: Begun, isVerified: boolean) =>
      outcome(null, "courses.askToJoin", {
        ...{ joinCode, name: "Eve" },
        passkey: { challengeId, made: new Authenticator().make(nonce, userHandle, publicUrl, isVerified) },
      });
    assert.equal(
      await send(await must(null, "courses.beginJoinPasskey", { joinCode, name: "Eve" }), false),
      "passkey_invalid",
      "without a PIN",
    );
    assert.equal(
      await send(await must(token, "identity.beginPasskey", { currentPassword: "" }), true),
      "passkey_invalid",
      "an account's challenge",
    );
  });

  onSqlite().test(
    "an address that isn't confirmed gives no rights, claims no invitation, and is unknown to single sign-on",
    async (t) => {
      const school = await openSchool(t, engine);
      const { must, outcome, courseId, teacher, invited } = school;
      const email = "dean@lindenhof.example";
      const eve = await school.join("Eve", { email });
      assert.equal(await outcome(null, "identity.signIn", { email, password }), "wrong_credentials");
      assert.equal(
        await outcome(teacher, "courses.enrollPerson", { courseId, email, role: "instructor" }),
        "unknown_person",
      );
      // Single sign-on and LTI find accounts to link with this.
      assert.equal(await school.inStore((db) => personByEmail(db, email)), null);
      const confirmation = { confirmationToken: await school.linkTo(email) };
      for (const token of [null, school.student.token])
        assert.equal(
          await outcome(token, "identity.confirmEmail", confirmation),
          "sign_in_first",
          "the owner's click",
        );
      await must(school.admin.token, "identity.addPerson", {
        name: "The dean",
        email,
        roles: ["admin"],
        byMail: false,
      });
      assert.equal(await outcome(eve.token, "identity.confirmEmail", confirmation), "email_taken");

      const mallory = await school.join("Mallory", { email: invited.email });
      assert.notEqual(mallory.personId, invited.id);
      const accepted = await must<{ person: JsonObject }>(null, "identity.acceptInvitation", {
        invitationToken: invited.invitationLink,
        password,
      });
      assert.equal(accepted.person.id, invited.id);
    },
  );

  onSqlite().test("a confirmed address replaces the username, and private data stays open", async (t) => {
    const school = await openSchool(t, engine);
    const email = "mia@home.example";
    const asked = await school.ask("Mia", { email });
    await school.kernel.settle();
    assert.deepEqual(
      school.mailer.sent.filter(({ to }) => to === email),
      [],
      "a stranger can't make the school send mail",
    );
    await school.admit(asked);
    const { token } = await school.signIn(asked.username);
    await school.must(token, "identity.confirmEmail", { confirmationToken: await school.linkTo(email) });
    assert.equal(await school.isLocked((await school.signIn(email)).token), false);
  });

  onSqlite().test("a hall behind one address gets in, and a flood doesn't", async (t) => {
    const school = await openSchool(t, engine);
    const { must, outcome, joinCode, clock } = school;
    const count = async (times: number, operation: string, input: JsonObject) => {
      const outcomes: string[] = [];
      for (let time = 0; time < times; time++) outcomes.push(await outcome(null, operation, input, hall));
      return outcomes.filter((each) => each !== "rate_limited").length;
    };
    assert.equal(await count(30, "courses.openJoinCode", { joinCode: "AAAA-AAAA" }), 30, "typos");
    for (let round = 0; round < 3; round++) {
      clock.advance(10_000);
      assert.equal(await count(110, "courses.openJoinCode", { joinCode }), 100);
    }
    assert.equal(await count(110, "courses.askToJoin", { joinCode, name: "Bot", password: "short" }), 100);

    clock.advance(minuteMs);
    await count(100, "courses.openJoinCode", { joinCode: "AAAA-AAAA" });
    clock.advance(10_000);
    assert.equal(
      await count(1, "courses.beginJoinPasskey", { joinCode, name: "Bot" }),
      0,
      "guessing stops every way in",
    );
    assert.equal(await outcome(null, "courses.openJoinCode", { joinCode }, elsewhere), "done");

    clock.advance(minuteMs);
    const input = { joinCode, name: "Ada", password };
    const others = await crowd(
      school,
      await must(null, "courses.askToJoin", input, hall),
      waitingPerNetworkMax - 2,
    );
    assert.equal(await count(2, "courses.askToJoin", input), 1, "one network can't fill the list");
    assert.equal(await outcome(null, "courses.askToJoin", input, elsewhere), "done");
    assert.deepEqual(await school.admit(...others.slice(0, peoplePerCallMax)), {
      admitted: peoplePerCallMax,
    });
    assert.equal(await count(1, "courses.askToJoin", input), 1);
  });

  test("a request that no one admits expires, and is deleted", async (t) => {
    const school = await openSchool(t, engine);
    const asked = await school.ask("Mia");
    school.clock.advance(7 * dayMs);
    assert.equal(await school.stateOf(asked), "closed");
    const { token } = await school.signIn(school.instructor.email, "seven quiet otters");
    const input = { courseId: school.courseId, requestIds: [asked.requestId] };
    assert.deepEqual(await school.must(token, "courses.admitStudents", input), { admitted: 0 });
    await school.kernel.settle();
    assert.deepEqual(await school.inStore((db) => db.selectFrom("join_requests").selectAll().execute()), []);
  });

  onSqlite().test(
    "it's off after an update, and with single sign-on, LTI or rosters, until an admin turns it on",
    async (t) => {
      const school = await openSchool(t, engine);
      const { must, outcome, inStore, joinCode, admin } = school;
      const asked = await school.ask("Mia");
      const choose = (sign_up: "automatic" | null) =>
        inStore((db) => db.updateTable("school").set({ sign_up }).execute());
      async function isOffUntilTurnedOn() {
        assert.deepEqual(await must(admin.token, "identity.getSignUp", {}), { isOn: false });
        assert.equal(
          await outcome(null, "courses.askToJoin", { joinCode, name: "Bo", password }),
          "sign_up_off",
        );
        await assert.rejects(school.admit(asked), { code: "sign_up_off" });
        await must(admin.token, "identity.setSignUp", { isOn: true });
        assert.equal(await outcome(null, "courses.openJoinCode", { joinCode }), "done");
        await choose("automatic");
      }
      await choose(null);
      await isOffUntilTurnedOn();
      await must(admin.token, "sso.addProvider", { preset: "oidc" });
      // The provider isn't enabled, as during an outage.
      await isOffUntilTurnedOn();
      await inStore((db) => db.deleteFrom("identity_providers").execute());
      await must(admin.token, "lti.savePlatform", {
        name: "Campus",
        issuer: "https://lms.example",
        clientId: "lyceum",
        authUrl: "https://lms.example/auth",
        tokenUrl: "https://lms.example/token",
        jwksUrl: "https://lms.example/keys",
      });
      await isOffUntilTurnedOn();
      await inStore((db) => db.deleteFrom("lti_platforms").execute());
      assert.deepEqual(await must(admin.token, "identity.getSignUp", {}), { isOn: true });
      await must(admin.token, "rosters.setExternalId", {
        kind: "person",
        id: school.student.id,
        externalId: "S-1",
      });
      await isOffUntilTurnedOn();
    },
  );

  test("a students' link works like the code, but no other link does, and no closed course", async (t) => {
    const school = await openSchool(t, engine);
    const { must, outcome, teacher, courseId, joinCode } = school;
    const opens = (code: string) => outcome(null, "courses.openJoinCode", { joinCode: code });
    const link = (more: JsonObject) =>
      must<{ address: string; link: { linkId: string } }>(teacher, "courses.createCourseLink", {
        courseId,
        label: "A link",
        ...more,
      });
    assert.equal(await opens((await link({ role: "teaching_assistant" })).address), "unknown_join_code");
    const { sectionId } = await must<{ sectionId: string }>(teacher, "courses.createSection", {
      courseId,
      name: "Lab",
    });
    const { address } = await link({ sectionId, usesMax: 1 });
    const { requestId } = await school.ask("Stranger", { joinCode: address });
    await must(teacher, "courses.declineJoinRequests", { courseId, requestIds: [requestId] });
    const mia = await school.ask("Mia", { joinCode: address });
    assert.equal(await opens(address), "unknown_join_code", "someone who waits has used it");
    await school.admit(mia);
    const { items } = await must<{ items: JsonObject[] }>(teacher, "courses.listEnrollments", {
      courseId,
      sectionId,
    });
    assert.deepEqual(
      items.map(({ name, role }) => [name, role]),
      [["Mia", "student"]],
    );
    assert.equal(await opens(address), "unknown_join_code", "used up");
    const leaked = await link({});
    const asked = await school.ask("Max", { joinCode: leaked.address });
    await must(teacher, "courses.revokeCourseLink", { linkId: leaked.link.linkId });
    assert.deepEqual(await school.admit(asked), { admitted: 0 });

    await must(teacher, "courses.setJoinCode", { courseId, on: false });
    assert.equal(await opens(joinCode), "unknown_join_code");
    await must(teacher, "courses.setJoinCode", { courseId, on: true });
    for (const [close, open] of [
      ["unpublish", "publish"],
      ["archive", "reopen"],
      ["trash", "restore"],
    ]) {
      assert.equal(await opens(joinCode), "done");
      await must(teacher, `courses.${close}Course`, { courseId });
      assert.equal(await opens(joinCode), "unknown_join_code", close);
      await must(teacher, `courses.${open}Course`, { courseId });
    }
  });

  test("a request that expires gives its use of a link back", async (t) => {
    const { must, outcome, ask, teacher, courseId, clock, kernel } = await openSchool(t, engine);
    const link = { courseId, label: "A link", usesMax: 1 };
    const { address: joinCode } = await must<{ address: string }>(teacher, "courses.createCourseLink", link);
    await ask("Stranger", { joinCode });
    assert.equal(await outcome(null, "courses.openJoinCode", { joinCode }), "unknown_join_code");
    clock.advance(joinRequestMs + hourMs);
    await kernel.settle();
    assert.equal(await outcome(null, "courses.openJoinCode", { joinCode }), "done");
  });

  test("an account with a username can be erased, and leaves no admission", async (t) => {
    const school = await openSchool(t, engine);
    const { must, admin } = school;
    const { personId, username } = await school.join("Mia");
    await must(admin.token, "identity.setPersonActive", { personId, active: false });
    const { id } = await must<{ id: string }>(admin.token, "identity.previewErasure", { personId });
    await school.kernel.settle();
    await must(admin.token, "identity.erasePerson", { erasureId: id, confirmEmail: username });
    await school.kernel.settle();
    assert.deepEqual(await school.inStore((db) => db.selectFrom("admissions").selectAll().execute()), []);
  });
});
