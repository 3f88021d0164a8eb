/** A platform launches Lyceum. It's honest in some tests, and in others it or someone else attacks. */
import assert from "node:assert/strict";
import test from "node:test";
import { decodeJwt } from "jose";
import type { JsonObject } from "#base/json.ts";
import { minuteMs } from "#base/time-units.ts";
import { tablesOf } from "#engines/store/port.ts";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import { codeOf } from "#kernel/testing.ts";
import type { SsoTables } from "../sso/tables.ts";
import { platformAt } from "./fixtures.ts";
import { asInstructor, type SignedIn, withPlatform } from "./inbound/testing.ts";
import { claim, messageType, scope } from "./protocol/claims.ts";
import { withQuery } from "./protocol/paths.ts";
import { assertRefused, eachStage, valueIn } from "./testing.ts";

eachStage("Lyceum as a tool", (stage) => {
  onSqlite().test(
    "an ID token is accepted once, and only if the platform signed it for this very launch",
    async () => {
      const { login, post, sign, forgeries, kernel } = await withPlatform(stage());
      const [{ state, claims }, another] = [await login(), await login()];
      const attacks = {
        ...(await forgeries(claims)),
        "another issuer": await sign({ ...claims, iss: "https://other.example" }),
        "for another client too": await sign({ ...claims, aud: ["lyceum", "other"], azp: "other" }),
        "the nonce of another launch": await sign(another.claims),
        "another deployment": await sign({ ...claims, [claim.deploymentId]: "2" }),
        "another version": await sign({ ...claims, [claim.version]: "1.1" }),
        "another kind of message": await sign({
          ...claims,
          [claim.messageType]: messageType.deepLinkingResponse,
        }),
        "no subject": await sign({ ...claims, sub: "" }),
        "no resource link": await sign({ ...claims, [claim.resourceLink]: null }),
        "no token at all": "nonsense",
      };
      await assertRefused(attacks, (token) => post(token, state));
      const token = await sign(claims);
      assert.equal((await post(token, "forged")).status, 400);
      const accepted = await post(token, state);
      assert.deepEqual([accepted.status, accepted.headers.get("set-cookie")], [303, null]);
      assert.match((await post(token, state)).text, /already used/);
      kernel.clock.advance(11 * minuteMs);
      assert.equal((await post(await sign(another.claims), another.state)).status, 400);
    },
  );

  onSqlite().test("a launch signs in once, and only the browser that began it", async () => {
    const { launch, login, kernel } = await withPlatform(stage());
    const proof = await launch();
    const { browserKey } = await login();
    const complete = async (input: JsonObject) =>
      codeOf(await kernel.call(null, "lti.completeLaunch", input));
    assert.equal(await complete({ ...proof, browserKey }), "launch_expired");
    assert.deepEqual([await complete(proof), await complete(proof)], ["done", "launch_expired"]);
  });

  test("an email address takes over no account, and a platform gives no one an admin's rights", async () => {
    const { launch, enter, kernel, school } = await withPlatform(stage(), { trustsEmail: true });
    const { admin } = school;
    const proof = await launch({ ...asInstructor, email: admin.email.toUpperCase() });
    assert.equal(codeOf(await kernel.call(null, "lti.completeLaunch", proof)), "link_required");
    const { token } = await kernel.must<SignedIn>(null, "identity.signIn", {
      email: admin.email,
      password: "seven quiet otters",
    });
    await kernel.must(token, "lti.linkPlatformAccount", proof);
    const again = await enter(asInstructor);
    assert.equal(again.person.id, admin.id);
    assert.equal(codeOf(await kernel.call(again.token, "lti.listRegistrations", {})), "forbidden");
    const another = await launch({ sub: "accomplice" });
    assert.equal(
      codeOf(await kernel.call(again.token, "lti.linkPlatformAccount", another)),
      "sign_in_again",
      "this session can't add a way to sign in either",
    );

    const roles = [
      "http://purl.imsglobal.org/vocab/lis/v2/institution/person#Instructor",
      "Administrator",
      "Learner",
    ];
    const trusted = await enter({ email: "sam@lms.example", [claim.roles]: roles });
    assert.deepEqual([trusted.person.email, trusted.person.roles], ["sam@lms.example", ["student"]]);
    const elsewhere = await (await withPlatform(stage())).enter({ email: "dean@lindenhof.example" });
    assert.notEqual(elsewhere.person.id, trusted.person.id);
    assert.match(elsewhere.person.email, /\.invalid$/);
  });

  onSqlite().test("a launch is only linked to the account that it asked for", async () => {
    const { launch, kernel, school } = await withPlatform(stage());
    const proof = await launch({ email: school.student.email });
    const { token } = await kernel.must<SignedIn>(null, "identity.signIn", {
      email: school.instructor.email,
      password: "seven quiet otters",
    });
    assert.equal(codeOf(await kernel.call(token, "lti.linkPlatformAccount", proof)), "other_account");
  });

  onSqlite().test("neither a launch's session nor its tokens become an admin's", async () => {
    const { enter, kernel, school } = await withPlatform(stage());
    const { token, person } = await enter(asInstructor);
    const { secret } = await kernel.must<{ secret: string }>(token, "identity.createAccessToken", {
      name: "Mine",
    });
    const password = { currentPassword: "", newPassword: "nine loud herons" };
    assert.equal(codeOf(await kernel.call(token, "identity.changePassword", password)), "sign_in_again");
    await kernel.must(school.admin.token, "identity.updatePerson", {
      personId: person.id,
      version: 1,
      roles: ["admin", "instructor"],
    });
    for (const each of [token, secret])
      assert.deepEqual((await kernel.must<JsonObject>(each, "identity.whoAmI", {})).roles, ["instructor"]);
  });

  onSqlite().test(
    "other keys for a platform lock private data, even if they are changed back in time",
    async () => {
      const { launch, save, platformId, kernel, origin } = await withPlatform(stage());
      async function isLocked(key?: "foreign") {
        const { token } = await kernel.must<SignedIn>(null, "lti.completeLaunch", await launch({}, key));
        return (await kernel.must<JsonObject>(token, "identity.whoAmI", {})).isLocked;
      }
      assert.equal(await isLocked(), false);
      await save({ platformId, jwksUrl: `${platformAt(origin).jwksUrl}#moved` });
      assert.equal(await isLocked(), false, "the same key at another address");
      await save({ platformId, jwksUrl: `${origin}/foreign-jwks` });
      assert.equal(await isLocked("foreign"), true);
      const proof = await launch({}, "foreign");
      await save({ platformId });
      assert.equal(codeOf(await kernel.call(null, "lti.completeLaunch", proof)), "launch_expired");
    },
  );

  test("roles from a platform follow it downward, and those given here stay", async () => {
    const { enter, connect, kernel } = await withPlatform(stage());
    const { courseId, teach } = await connect();
    const { token, person } = await enter({ ...asInstructor, sub: "tess" });
    const grading = async () => codeOf(await kernel.call(token, "grades.getGradebook", { courseId }));
    assert.equal(await grading(), "done");
    assert.deepEqual((await enter({ sub: "tess" })).person.roles, ["student"]);
    assert.equal(await grading(), "forbidden");
    await teach("courses.enrollPerson", { courseId, email: person.email, role: "teaching_assistant" });
    await enter({ sub: "tess" });
    assert.equal(await grading(), "done");
  });

  onSqlite().test("so do roles that people gave themselves, also by creating the course", async () => {
    const { enter, connect, kernel } = await withPlatform(stage());
    const { courseId } = await connect();
    const { token, person } = await enter({ ...asInstructor, sub: "tess" });
    await kernel.must(token, "courses.enrollPerson", {
      courseId,
      email: person.email,
      role: "teaching_assistant",
    });
    for (const sub of ["tess", asInstructor.sub]) {
      const learner = await enter({ sub });
      assert.equal(
        codeOf(await kernel.call(learner.token, "grades.getGradebook", { courseId })),
        "forbidden",
      );
    }
  });

  onSqlite().test(
    "if the school requires its provider, a launch only continues that person's session",
    async () => {
      const { launch, enter, kernel, school } = await withPlatform(stage(), { trustsEmail: true });
      const outcome = async (token: string | null, name: string, proof: JsonObject) =>
        codeOf(await kernel.call(token, `lti.${name}`, proof));
      const kim = { sub: "kim", email: "kim@campus.example" };
      const { token } = await enter(kim);
      const { providerId } = await kernel.must<{ providerId: string }>(
        school.admin.token,
        "sso.addProvider",
        {
          preset: "oidc",
        },
      );
      const rules = { domains: ["campus.example"], linksByEmail: true, isRequired: true };
      await kernel.must(school.admin.token, "sso.updateProvider", { providerId, version: 1, rules });
      await kernel.kernel.store.write(({ database }) =>
        tablesOf<SsoTables>(database)
          .updateTable("identity_providers")
          .set({ is_enabled: true })
          .where("id", "=", providerId)
          .execute(),
      );

      const proof = await launch(kim);
      assert.equal(await outcome(null, "completeLaunch", proof), "provider_required");
      const guest = await enter({ sub: "guest", email: "guest@home.example" });
      assert.equal(await outcome(guest.token, "continueLaunch", proof), "other_account");
      assert.equal(await outcome(token, "continueLaunch", proof), "done");
      assert.equal(await outcome(token, "getArrival", { launchId: proof.launchId }), "done");
      assert.equal(await outcome(token, "continueLaunch", proof), "launch_expired");

      const newcomer = await launch({ sub: "lee", email: "lee@campus.example" });
      assert.equal(await outcome(null, "completeLaunch", newcomer), "link_required");
      assert.equal(await outcome(token, "continueLaunch", newcomer), "other_account", "it never links");
    },
  );

  test("students join the connected course and no other, unless an instructor has removed them", async () => {
    const { enter, launch, connect, kernel, addCourse } = await withPlatform(stage());
    const early = await enter();
    assert.equal(early.arrival.next, "wait");
    const foreignId = await addCourse();
    const stranger = await enter(asInstructor);
    assert.equal(
      codeOf(
        await kernel.call(stranger.token, "lti.connectCourse", {
          launchId: stranger.launchId,
          courseId: foreignId,
        }),
      ),
      "not_found",
    );
    const { courseId, teach } = await connect();
    const to = async (id: string) => (await enter({ [claim.custom]: { lyceum_activity: id } })).arrival;
    assert.equal((await to(courseId)).path, `/courses/${courseId}/tutor`);
    assert.equal((await to(foreignId)).next, "unavailable");
    const { items } = await teach<{ items: { enrollmentId: string; origin: string }[] }>(
      "courses.listEnrollments",
      { courseId },
    );
    await teach("courses.endEnrollment", {
      enrollmentId: items.find(({ origin }) => origin === "lti")?.enrollmentId ?? "",
    });
    assert.equal(codeOf(await kernel.call(null, "lti.completeLaunch", await launch())), "enrollment_ended");
  });

  test("an instructor selects a quiz, and the grades of current students go back once, also after an outage", async () => {
    const { enter, connect, kernel, origin, routes, send } = await withPlatform(stage());
    const { courseId, connectionId, teach } = await connect();
    const { itemId } = await teach<{ itemId: string }>("question-bank.createItem", {
      courseId,
      content: { type: "short_text", text: "Which star is nearest?", answers: [{ text: "Sun" }] },
    });
    const quiz = { courseId, title: "Stars", published: true, parts: [{ slots: [{ itemId }] }] };
    const { quizId } = await teach<{ quizId: string }>("quizzes.createQuiz", quiz);
    const settings = {
      deep_link_return_url: `${origin}/return`,
      accept_types: ["ltiResourceLink"],
      data: "opaque",
    };
    const selecting = { [claim.messageType]: messageType.deepLinking, [claim.deepLinking]: settings };
    const select = async ({ token, launchId }: { token: string; launchId: string }) =>
      kernel.call(token, "lti.selectActivities", { launchId, activityIds: [quizId] });
    assert.equal(codeOf(await select(await enter(selecting))), "forbidden");
    const selected = await select(await enter({ ...selecting, ...asInstructor }));
    const { path } = ("output" in selected ? selected.output : {}) as { path: string };
    const response = decodeJwt(valueIn((await send(path)).text, "JWT"));
    const [item] = response[claim.contentItems] as JsonObject[];
    assert.deepEqual(
      [response[claim.data], item?.lineItem],
      ["opaque", { label: "Stars", scoreMaximum: 1, resourceId: quizId }],
    );

    const scores: unknown[][] = [];
    routes.set("/token", () => Response.json({ access_token: "secret" }));
    const grades = { scope: [scope.scores], lineitem: `${origin}/column?type=1` };
    async function takeQuiz(sub: string) {
      const { token, person } = await enter({
        sub,
        [claim.custom]: item?.custom ?? {},
        [claim.grades]: grades,
      });
      const { attemptId } = await kernel.must<{ attemptId: string }>(token, "quizzes.startAttempt", {
        quizId,
      });
      const answer = { attemptId, position: 0, sequence: 1, response: { text: "Sun" } };
      await kernel.must(token, "quizzes.saveAnswer", answer);
      await kernel.must(token, "quizzes.submitAttempt", { attemptId });
      return person;
    }
    const person = await takeQuiz("student-1");
    const { email } = await takeQuiz("removed");
    const { enrollmentId } = await teach<{ enrollmentId: string }>("courses.enrollPerson", {
      courseId,
      email,
      role: "student",
    });
    await teach("courses.endEnrollment", { enrollmentId });
    const { id: personId } = await takeQuiz("deactivated");
    await kernel.must(stage().school.admin.token, "identity.setPersonActive", { personId, active: false });
    const problemAfter = async (minutes: number) => {
      kernel.clock.advance(minutes * minuteMs);
      await kernel.kernel.settle();
      return (await teach<{ items: JsonObject[] }>("lti.listConnections", { courseId })).items[0]?.problem;
    };
    assert.match(String(await problemAfter(1)), /status 404/);
    routes.set("/column/scores", async (request) => {
      const { userId, scoreGiven } = (await request.json()) as JsonObject;
      scores.push([new URL(request.url).search, request.headers.get("authorization"), userId, scoreGiven]);
      return new Response(null, { status: 204 });
    });
    assert.equal(await problemAfter(6), null);
    await problemAfter(20);
    assert.deepEqual(scores, [["?type=1", "Bearer secret", "student-1", 1]]);

    const sentAfter = async (name: string, input: JsonObject) => {
      scores.length = 0;
      await teach(name, { courseId, ...input });
      await kernel.kernel.settle();
      await problemAfter(1);
      return scores.map((score) => score.at(-1));
    };
    const setCell = (version: number, points: number, excused: boolean) =>
      sentAfter("grades.setGradeCells", {
        cells: [{ columnId: quizId, studentId: person.id, version, points, excused }],
      });
    const setPosted = (posted: boolean) =>
      sentAfter("grades.updateGradeColumn", { columnId: quizId, posted });
    assert.deepEqual(await setCell(1, 0.5, false), [0.5], "an override");
    assert.deepEqual(await setPosted(false), [undefined], "a hidden column");
    assert.deepEqual(await setPosted(true), [0.5]);
    assert.deepEqual(await setCell(2, 0.5, true), [undefined], "an excused student");

    await teach("lti.disconnectCourse", { connectionId });
    await problemAfter(20);
    assert.equal((await enter()).arrival.next, "wait");
  });

  onSqlite().test(
    "a registration URL works once, for a platform that is who it says, and not inside our network",
    async () => {
      const { test: kernel, school, origin, routes, send } = stage();
      const { url } = await kernel.must<{ url: string }>(
        school.admin.token,
        "lti.beginPlatformRegistration",
        {},
      );
      const register = (openid_configuration: string) =>
        send(withQuery(url, { openid_configuration, registration_token: "t" }));
      const configuration = (issuer: string) => () =>
        Response.json({
          issuer,
          authorization_endpoint: `${origin}/authorize`,
          token_endpoint: `${origin}/token`,
          jwks_uri: `${origin}/jwks`,
          registration_endpoint: `${origin}/clients`,
          [claim.platformConfiguration]: { product_family_code: "moodle" },
        });
      routes
        .set("/liar", configuration("https://canvas.instructure.com"))
        .set("/honest", configuration(origin));
      routes.set("/clients", () =>
        Response.json({ client_id: "c", [claim.toolConfiguration]: { deployment_id: 7 } }),
      );
      assert.match((await register("https://169.254.169.254/latest")).text, /private network/);
      assert.match((await register(`${origin}/liar`)).text, /isn&#39;t from there/);
      assert.match((await register(`${origin}/honest`)).text, /org\.imsglobal\.lti\.close/);
      assert.match((await register(`${origin}/honest`)).text, /already used/);
      const { platforms: all } = await kernel.must<{ platforms: JsonObject[] }>(
        school.admin.token,
        "lti.listRegistrations",
        {},
      );
      assert.deepEqual([all.at(-1)?.name, all.at(-1)?.deploymentIds], ["Moodle", ["7"]]);
    },
  );
});
