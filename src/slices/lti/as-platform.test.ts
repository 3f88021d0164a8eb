/** Lyceum launches a tool, which is honest in some tests and attacks in others. */
import assert from "node:assert/strict";
import test from "node:test";
import { createLocalJWKSet, decodeJwt, jwtVerify } from "jose";
import type { JsonObject } from "#base/json.ts";
import { minuteMs } from "#base/time-units.ts";
import { tablesOf } from "#engines/store/port.ts";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import type { BuiltPerson } from "../identity/fixtures.ts";
import { toolAt } from "./fixtures.ts";
import { claim, gradeScopes, jwtBearer, ltiVersion, messageType, scope } from "./protocol/claims.ts";
import { paths, withQuery } from "./protocol/paths.ts";
import type { LtiTables } from "./tables.ts";
import { assertRefused, eachStage, form, issuer, type Stage, valueIn } from "./testing.ts";

let assertions = 0;

/** A new tool with a published link in a new course. */
async function withTool(stage: Stage, settings: JsonObject = {}) {
  const { test: kernel, school, origin, send, sign } = stage;
  const tool = { ...toolAt(origin), ...settings };
  const { toolId } = await kernel.must<{ toolId: string }>(school.admin.token, "lti.saveTool", tool);
  const courseId = await stage.addCourse();
  const teach = <Output>(name: string, input: JsonObject) =>
    kernel.must<Output>(school.instructor.token, name, input);
  const { linkId } = await teach<{ linkId: string }>("lti.addToolLink", { courseId, toolId, title: "Lab" });
  await teach("lti.updateToolLink", { linkId, isPublished: true });

  /** The address at which the tool asks for its ID token. */
  async function begin(by: BuiltPerson, changes: Record<string, string> = {}, isDeepLinking = false) {
    const { url } = await (isDeepLinking
      ? kernel.must<{ url: string }>(by.token, "lti.beginDeepLinking", { courseId, toolId })
      : kernel.must<{ url: string }>(by.token, "lti.beginLaunch", { linkId }));
    const asked = {
      scope: "openid",
      response_type: "id_token",
      redirect_uri: tool.launchUrl,
      nonce: "n",
      state: '"><b>',
    };
    return withQuery(issuer + paths.authorize, {
      ...Object.fromEntries(new URL(url).searchParams),
      ...asked,
      ...changes,
    });
  }
  const assertion = () => ({
    iss: toolId,
    sub: toolId,
    aud: issuer + paths.token,
    jti: String(++assertions),
  });
  const askToken = (signed: string, scopes: readonly string[] = [...gradeScopes, scope.readMembers]) =>
    send(
      paths.token,
      form({
        grant_type: "client_credentials",
        client_assertion_type: jwtBearer,
        client_assertion: signed,
        scope: scopes.join(" "),
      }),
    );
  /** Calls the services with a new access token. */
  async function connect(scopes?: readonly string[]) {
    const { access_token } = JSON.parse((await askToken(await sign(assertion()), scopes)).text);
    return async (address: string, method = "GET", body?: JsonObject) => {
      const headers = {
        authorization: `Bearer ${access_token}`,
        "content-type": "application/vnd.ims.lis.v1.score+json",
      };
      const answer = await send(address, { method, headers, ...(body && { body: JSON.stringify(body) }) });
      return { ...answer, json: answer.text === "" ? null : JSON.parse(answer.text) };
    };
  }
  const score = (changes: JsonObject = {}) => ({
    userId: school.student.id,
    scoreGiven: 4,
    scoreMaximum: 5,
    activityProgress: "Completed",
    gradingProgress: "FullyGraded",
    timestamp: new Date(kernel.clock.now()).toISOString(),
    ...changes,
  });
  const points = async () =>
    (
      await kernel.must<{ cells: { points: number | null }[] }>(
        school.student.token,
        "grades.getStudentGrades",
        { courseId },
      )
    ).cells.map((cell) => cell.points);
  return {
    ...stage,
    tool,
    toolId,
    courseId,
    linkId,
    teach,
    begin,
    assertion,
    askToken,
    connect,
    score,
    points,
  };
}

eachStage("Lyceum as a platform", (stage) => {
  test("a launch gives the tool a signed token once, and only in the browser that began it", async () => {
    const { school, send, begin, toolId, linkId, test: kernel } = await withTool(stage());
    const as = school.student;
    const address = await begin(as);
    assert.equal((await send(address)).status, 400);
    assert.equal((await send(address, { as: school.instructor })).status, 400);
    const program = { name: "Script", readOnly: true };
    const { secret: token } = await kernel.must<{ secret: string }>(
      as.token,
      "identity.createAccessToken",
      program,
    );
    assert.equal((await send(address, { as: { ...as, token } })).status, 400, "a token is no session");
    const posted = await send(paths.authorize, form(Object.fromEntries(new URL(address).searchParams)));
    const { text } = await send(posted.headers.get("location") ?? "", { as });
    assert.equal(valueIn(text, "state"), '"><b>');
    assert(!text.includes("<b>"));

    await kernel.must(school.admin.token, "lti.rotateKey", {});
    const jwks = JSON.parse((await send(paths.jwks)).text);
    assert(jwks.keys.length === 2 && jwks.keys.every((key: JsonObject) => !("d" in key)));
    const options = { issuer, audience: toolId, currentDate: new Date(kernel.clock.now()) };
    const { payload } = await jwtVerify(valueIn(text, "id_token"), createLocalJWKSet(jwks), options);
    assert.deepEqual([payload.sub, payload.email, payload.nonce], [as.id, as.email, "n"]);
    assert.deepEqual(payload[claim.resourceLink], { id: linkId, title: "Lab" });
    assert.match((await send(address, { as })).text, /already used/);

    const late = await begin(as);
    kernel.clock.advance(11 * minuteMs);
    assert.equal((await send(late, { as })).status, 400);
  });

  onSqlite().test(
    "a token goes to no other address, client or person, and the debugger says why",
    async () => {
      const { school, send, begin, tool, test: kernel } = await withTool(stage());
      for (const changes of [
        { redirect_uri: "https://evil.example/launch" },
        { redirect_uri: `${tool.launchUrl}/../open-redirect` },
        { redirect_uri: `${tool.launchUrl}?next=evil` },
        { client_id: "another" },
        { login_hint: school.instructor.id },
        { response_type: "code" },
        { nonce: "" },
      ]) {
        const answer = await send(await begin(school.student, changes), { as: school.student });
        assert.deepEqual(
          [answer.status, answer.headers.get("location"), valueIn(answer.text, "id_token")],
          [400, null, ""],
        );
      }
      const { items } = await kernel.must<{ items: JsonObject[] }>(school.admin.token, "lti.listLaunches", {
        onlyProblems: true,
      });
      assert.equal(items[0]?.problem, "The tool sent no nonce.");
    },
  );

  onSqlite().test(
    "a tool that may not have names gets none in a launch, a variable or the list of members",
    async () => {
      const custom = [
        { name: "who", value: "$Person.name.full" },
        { name: "where", value: "$Context.title" },
      ];
      const { school, send, begin, connect, courseId } = await withTool(stage(), {
        sharesIdentity: false,
        custom,
      });
      const claims = decodeJwt(
        valueIn((await send(await begin(school.student), { as: school.student })).text, "id_token"),
      );
      assert.deepEqual(claims[claim.custom], { who: "$Person.name.full", where: "The sky" });
      const members = await (await connect())(`${paths.members(courseId)}?role=Learner`);
      assert.deepEqual(
        members.json.members.map((member: JsonObject) => member.user_id),
        [school.student.id],
      );
      assert.doesNotMatch(JSON.stringify([claims, members.json]), /Lovelace|ada@/);
    },
  );

  test("a tool gets no name of someone who withholds it, and what it gets is in their log", async () => {
    const { school, send, begin, connect, courseId, tool, test: kernel } = await withTool(stage());
    const as = school.student;
    const listMembers = async () => (await (await connect())(`${paths.members(courseId)}?role=Learner`)).json;
    assert.match(JSON.stringify(await listMembers()), /Lovelace/);
    await kernel.must(as.token, "consent.setChoice", { purpose: "directory", isGiven: false });
    const claims = decodeJwt(valueIn((await send(await begin(as), { as })).text, "id_token"));
    assert.doesNotMatch(JSON.stringify([claims, await listMembers()]), /Lovelace|ada@/);
    const log = await kernel.must<{ items: JsonObject[] }>(as.token, "consent.listDisclosures", {});
    assert.deepEqual(
      new Set(log.items.map(({ kind, recipient }) => `${kind} ${recipient}`)),
      new Set([`tool ${tool.name}`, `tool_without_name ${tool.name}`]),
    );
    await kernel.must(as.token, "consent.setChoice", { purpose: "directory", isGiven: true });
  });

  test("a deep linking response is accepted once, and only with the tool's signature", async () => {
    const { school, send, begin, sign, forgeries, toolId, courseId, teach } = await withTool(stage());
    const as = school.instructor;
    const request = decodeJwt(valueIn((await send(await begin(as, {}, true), { as })).text, "id_token"));
    const item = {
      type: "ltiResourceLink",
      title: "Orbits",
      url: "",
      custom: [],
      lineItem: { label: "", scoreMaximum: "20" },
    };
    const claims = {
      iss: toolId,
      aud: issuer,
      [claim.messageType]: messageType.deepLinkingResponse,
      [claim.version]: ltiVersion,
      [claim.deploymentId]: toolId,
      [claim.data]: (request[claim.deepLinking] as { data: string }).data,
      [claim.contentItems]: [item],
    };
    const attacks = {
      ...(await forgeries(claims)),
      "another issuer": await sign({ ...claims, iss: "another" }),
      "another deployment": await sign({ ...claims, [claim.deploymentId]: "another" }),
      "not asked for": await sign({ ...claims, [claim.data]: courseId }),
      "a script as the link": await sign({
        ...claims,
        [claim.contentItems]: [{ ...item, url: "javascript:alert(1)" }],
      }),
      "HTML as content": await sign({
        ...claims,
        [claim.contentItems]: [{ type: "html", html: "<script></script>" }],
      }),
    };
    const respond = async (JWT: string) => (await send(paths.deepLinkReturn, form({ JWT }))).status;
    await assertRefused(attacks, (JWT) => send(paths.deepLinkReturn, form({ JWT })));
    assert.deepEqual([await respond(await sign(claims)), await respond(await sign(claims))], [303, 400]);
    const { links } = await teach<{ links: { title: string; isPublished: boolean; grades: unknown[] }[] }>(
      "lti.listToolLinks",
      { courseId },
    );
    assert.deepEqual(
      links.map(({ title, isPublished, grades }) => [title, isPublished, grades.length]),
      [
        ["Lab", true, 0],
        ["Orbits", false, 1],
      ],
    );
  });

  onSqlite().test(
    "an access token takes a fresh assertion with the tool's signature, and has only the scopes it's allowed",
    async () => {
      const { sign, forgeries, assertion, askToken } = await withTool(stage(), { sendsGrades: false });
      const attacks = {
        ...(await forgeries(assertion())),
        "no jti": await sign({ ...assertion(), jti: "" }),
      };
      await assertRefused(attacks, askToken);
      const signed = await sign(assertion());
      assert.equal(JSON.parse((await askToken(signed)).text).scope, scope.readMembers);
      assert.match((await askToken(signed)).text, /already used/);
      assert.match((await askToken(await sign(assertion()), [scope.scores])).text, /invalid_scope/);
    },
  );

  test("scores reach the gradebook in the order of their timestamps, and only when they're final", async () => {
    const { connect, courseId, linkId, score, points, school, teach, test: kernel } = await withTool(stage());
    const call = await connect();
    const item = { label: "Lab", scoreMaximum: 10, resourceLinkId: linkId, tag: "a" };
    const { id } = (await call(paths.lineItems(courseId), "POST", item)).json;
    const post = async (changes?: JsonObject) => (await call(`${id}/scores`, "POST", score(changes))).status;
    const early = score({ scoreGiven: 1 });
    assert.deepEqual([await post({ gradingProgress: "PendingManual" }), await points()], [204, [null]]);
    kernel.clock.advance(1);
    assert.deepEqual([await post(), await points()], [204, [8]]);
    assert.equal(await post(early), 409);
    assert.equal(await post({ userId: school.otherStudent.id }), 422);
    for (const bad of [
      { scoreGiven: -1 },
      { scoreMaximum: 0 },
      { timestamp: "yesterday" },
      { scoreGiven: 1e9 },
      { scoreMaximum: null },
      { timestamp: "2999-01-01T00:00:00Z" },
    ])
      assert.equal(await post(bad), 400, JSON.stringify(bad));
    for (const offset of ["+0000", "+00", "123+00:00", ""])
      assert.equal(
        await post({ timestamp: score().timestamp.replace("Z", offset), scoreGiven: "4.00" }),
        204,
        offset,
      );
    await post({ submission: { submittedAt: "2020-01-01T01:00:00+0100" } });
    const saved = await kernel.kernel.store.read((database) =>
      tablesOf<LtiTables>(database)
        .selectFrom("lti_scores")
        .select("submitted_at")
        .where("course_id", "=", courseId)
        .execute(),
    );
    assert.equal(saved.value[0]?.submitted_at, Date.UTC(2020, 0, 1));
    const changed = await call(id, "PUT", {
      ...item,
      scoreMaximum: 20,
      endDateTime: "2030-01-01 12:00-0530",
    });
    assert.equal(changed.json.endDateTime, "2030-01-01T17:30:00.000Z");
    assert.equal((await call(`${id}/results`)).json[0].resultScore, 16);
    assert.deepEqual((await call(`${paths.lineItems(courseId)}?tag=b`)).json, []);

    await teach("lti.updateToolLink", { linkId, isPublished: false });
    assert.deepEqual(await points(), [16]);
    await teach("lti.updateToolLink", { linkId, isRemoved: true });
    assert.deepEqual(await points(), []);
    await teach("lti.updateToolLink", { linkId, isRemoved: false });
    await teach("courses.archiveCourse", { courseId });
    assert.deepEqual([await post({ scoreGiven: 0 }), await points()], [422, [16]]);
  });

  test("a tool reaches no other course, no other tool's column and no other API, and nothing once it's turned off", async () => {
    const {
      connect,
      courseId,
      toolId,
      tool,
      score,
      school,
      teach,
      send,
      sign,
      assertion,
      askToken,
      test: kernel,
    } = await withTool(stage());
    const other = await withTool(stage());
    const [call, otherCall] = [await connect(), await other.connect()];
    const { id } = (await call(paths.lineItems(courseId), "POST", { label: "Lab", scoreMaximum: 10 })).json;
    assert.equal((await otherCall(paths.members(courseId))).status, 404);
    await teach("lti.addToolLink", { courseId, toolId: other.toolId, title: "Another" });
    assert.deepEqual((await otherCall(paths.lineItems(courseId))).json, []);
    assert.equal((await otherCall(`${id}/scores`, "POST", score())).status, 404);
    assert.equal((await otherCall(id, "DELETE")).status, 404);
    assert.equal((await (await connect([scope.readLineItems]))(`${id}/scores`, "POST", score())).status, 403);

    const { access_token } = JSON.parse((await askToken(await sign(assertion()))).text);
    assert.equal(
      (await send("/api/v1/identity/who-am-i", { headers: { authorization: `Bearer ${access_token}` } }))
        .status,
      401,
    );
    assert.equal(
      (await send(id, { headers: { authorization: `Bearer ${school.admin.token}` } })).status,
      401,
    );
    await kernel.must(school.admin.token, "lti.saveTool", { ...tool, toolId, isEnabled: false });
    assert.equal((await call(id)).status, 403);
  });

  onSqlite().test(
    "a registration token adds one tool, which stays off until an admin turns it on",
    async () => {
      const { school, send, origin, test: kernel } = stage();
      const { url } = await kernel.must<{ url: string }>(school.admin.token, "lti.beginToolRegistration", {
        registrationUrl: origin,
      });
      const [, token] = /registration_token=([\w.-]+)/.exec((await send(url)).text) ?? [];
      const register = (bearer = token, initiate_login_uri = origin) => {
        const body = JSON.stringify({
          client_name: "New",
          initiate_login_uri,
          redirect_uris: [origin],
          jwks_uri: origin,
          [claim.toolConfiguration]: { target_link_uri: origin },
        });
        return send(paths.registration, {
          method: "POST",
          headers: { authorization: `Bearer ${bearer}` },
          body,
        });
      };
      assert.equal((await register("forged")).status, 401);
      assert.equal((await register(token, "javascript:alert(1)")).status, 400);
      assert.deepEqual([(await register()).status, (await register()).status], [200, 400]);
      const { tools } = await kernel.must<{ tools: JsonObject[] }>(
        school.admin.token,
        "lti.listRegistrations",
        {},
      );
      assert.deepEqual(
        tools.filter(({ name }) => name === "New").map(({ isEnabled }) => isEnabled),
        [false],
      );
    },
  );

  onSqlite().test("students neither see nor open a draft, or its column", async () => {
    const { connect, courseId, linkId, teach, points, school, test: kernel } = await withTool(stage());
    await (await connect())(paths.lineItems(courseId), "POST", {
      label: "Exam",
      scoreMaximum: 10,
      resourceLinkId: linkId,
    });
    await teach("lti.updateToolLink", { linkId, isPublished: false });
    const { token } = school.student;
    assert.deepEqual(await kernel.must(token, "lti.listToolLinks", { courseId }), { links: [], tools: [] });
    assert.deepEqual(await points(), []);
    const launch = await kernel.call(token, "lti.beginLaunch", { linkId });
    assert.equal("failure" in launch && launch.failure.code, "not_found");
  });

  test("a copy of the course has the link and its column, without scores", async () => {
    const { connect, courseId, linkId, score, teach, test: kernel } = await withTool(stage());
    const call = await connect();
    const { id } = (
      await call(paths.lineItems(courseId), "POST", {
        label: "Lab",
        scoreMaximum: 10,
        resourceLinkId: linkId,
      })
    ).json;
    await call(`${id}/scores`, "POST", score());
    const { course: copy } = await teach<{ course: { courseId: string } }>("courses.copyCourse", {
      courseId,
      code: "COPY",
      term: "Spring",
    });
    await kernel.kernel.settle();
    const [copied] = (await call(paths.lineItems(copy.courseId))).json;
    assert.notEqual(copied.resourceLinkId, linkId);
    assert.deepEqual([copied.label, (await call(`${copied.id}/results`)).json], ["Lab", []]);
  });
});
