/** A tool with a graded link and a connected platform, and an input for each operation of the lti slice. */
import type { JsonObject } from "#base/json.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { TestKernel } from "#kernel/testing.ts";
import type { BuiltSchool } from "#slices/identity/fixtures.ts";
import { launchMessage, platformAt, toolAt } from "#slices/lti/fixtures.ts";
import { claim, messageType, scope } from "#slices/lti/protocol/claims.ts";
import type { LtiTables } from "#slices/lti/tables.ts";

export async function ltiInputs(
  test: TestKernel,
  { admin, instructor, student }: BuiltSchool,
  courseId: string,
): Promise<Record<string, JsonObject>> {
  const { kernel, clock } = test;
  const must = (token: string, name: string, input: JsonObject) =>
    test.must<Record<string, string>>(token, `lti.${name}`, input);
  const asLyceum = async (name: string, input: JsonObject) =>
    (await kernel.callAs({ kind: "system", name: "test" }, `lti.${name}`, input)).output as { id: string };
  const [tool, platform] = [toolAt("https://tool.example"), platformAt("https://lms.example")];
  const { toolId = "" } = await must(admin.token, "saveTool", tool);
  const { platformId = "" } = await must(admin.token, "savePlatform", platform);
  const addToolLink = { courseId, toolId, title: "Cell lab" };
  const { linkId = "" } = await must(instructor.token, "addToolLink", addToolLink);
  await must(instructor.token, "updateToolLink", { linkId, isPublished: true });
  const caller = { toolId, courseId, scope: scope.lineItems };
  const saveLineItem = {
    ...caller,
    lineItemId: null,
    item: { label: "Cell lab", scoreMaximum: 10, resourceLinkId: linkId },
  };
  const ofLineItem = { ...caller, lineItemId: (await asLyceum("saveLineItem", saveLineItem)).id };
  const progress = { activityProgress: "Completed", gradingProgress: "FullyGraded" };
  const score = { userId: student.id, timestamp: new Date(clock.now()).toISOString(), ...progress };
  await asLyceum("saveScore", { ...ofLineItem, score });

  const launchId = kernel.newId(clock.now());
  await kernel.store.write(({ database }) =>
    tablesOf<LtiTables>(database)
      .insertInto("lti_launches")
      .values({
        id: launchId,
        direction: "incoming",
        registration_id: platformId,
        message_type: messageType.resourceLink,
        state: "opened",
        person_id: instructor.id,
        claims: { ...launchMessage(platform.issuer, "nonce"), [claim.roles]: ["Instructor"] },
        created_at: clock.now(),
      })
      .execute(),
  );
  const { connectionId = "" } = await must(instructor.token, "connectCourse", { launchId, courseId });
  const proof = { launchId, browserKey: "any" };
  return {
    listRegistrations: {},
    beginToolRegistration: { registrationUrl: "https://tool.example/register" },
    saveTool: tool,
    removeTool: { toolId },
    beginPlatformRegistration: {},
    savePlatform: { ...platform, platformId },
    removePlatform: { platformId },
    rotateKey: {},
    listLaunches: {},
    getLaunchClaims: { launchId },
    listToolLinks: { courseId },
    addToolLink,
    updateToolLink: { linkId, title: "Cells" },
    beginLaunch: { linkId },
    beginDeepLinking: { courseId, toolId },
    completeLaunch: proof,
    continueLaunch: proof,
    linkPlatformAccount: proof,
    getArrival: { launchId },
    connectCourse: { launchId, courseId },
    listConnections: { courseId },
    disconnectCourse: { connectionId },
    selectActivities: { launchId, activityIds: [] },
    listKeys: {},
    addFirstKey: {},
    acceptToolRegistration: { registrationId: toolId, startedBy: admin.id, tool },
    authorizeLaunch: { personId: student.id, request: {} },
    acceptDeepLinks: { jwt: "any" },
    authenticateTool: { assertion: "any" },
    listLineItems: caller,
    saveLineItem,
    removeLineItem: ofLineItem,
    saveScore: { ...ofLineItem, score },
    listResults: { ...ofLineItem, userId: null },
    listMembers: { ...caller, role: null },
    acceptPlatformRegistration: { ticket: "any", configurationUrl: platform.issuer, registrationToken: "" },
    findIssuer: { issuer: platform.issuer, clientId: null },
    acceptLaunch: { idToken: "any", state: "any" },
    getSelection: { key: "any" },
  };
}
