/**
 * A link to a file stops working with the right to read it: when its reader signs out, when their enrollment ends, and
 * after a few minutes anyway. Tests every operation that returns links, over HTTP, as a student of the course.
 */
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { createHttpTransport, type HttpTransport } from "#api/http/server.ts";
import { sessionOperations } from "#app/session-operations.ts";
import { slices } from "#app/slices.ts";
import { systemClock } from "#base/clock.ts";
import type { JsonObject, JsonValue } from "#base/json.ts";
import { seededRandom } from "#base/random.ts";
import { linkMs } from "#kernel/run/read-tickets.ts";
import { openTestKernel, type TestKernel } from "#kernel/testing.ts";
import { createAuthenticator } from "#slices/identity/api.ts";
import { fixturePassword } from "#slices/identity/fixtures.ts";
import { buildMatrixSchool, type MatrixSchool } from "./matrix-school.ts";

let kernel: TestKernel;
let school: MatrixSchool;
let transport: HttpTransport;
let address = "";

before(async () => {
  kernel = await openTestKernel({ slices, authenticator: createAuthenticator });
  school = await buildMatrixSchool(kernel);
  transport = await createHttpTransport({
    kernel: kernel.kernel,
    log: () => {},
    // Needs real timers, or the transport would never close.
    clock: { ...systemClock, now: () => kernel.clock.now() },
    random: seededRandom(3),
    webRoot: null,
    version: "0.0.0-test",
    sessions: sessionOperations,
    settings: { host: "127.0.0.1", port: 0, publicUrl: null, tls: null, trustedProxies: [] },
  });
  address = (await transport.listen()).url;
});
after(async () => {
  await transport.close();
  await kernel.close();
});

/** Signs the student in again. */
async function signIn(): Promise<string> {
  const input = { email: school.people.student?.email ?? "", password: fixturePassword };
  return (await kernel.must<{ token: string }>(null, "identity.signIn", input)).token;
}

/** The links that each operation gives the student, by its name. */
async function linksFor(token: string): Promise<Map<string, string[]>> {
  const links = new Map<string, string[]>();
  for (const { name, path, returns } of kernel.kernel.registry.operations) {
    if (returns !== "blob" && returns !== "blobs" && returns !== "archive") continue;
    const query = new URLSearchParams();
    for (const [field, value] of Object.entries(school.inputs[name]?.() ?? {}))
      query.set(field, String(value));
    const headers = { authorization: `Bearer ${token}`, accept: "application/json" };
    const response = await fetch(`${address}${path}?${query}`, { headers });
    if (response.ok) links.set(name, urlsIn((await response.json()) as JsonValue));
  }
  return links;
}

function urlsIn(value: JsonValue): string[] {
  if (value === null || typeof value !== "object") return [];
  const { url } = value as JsonObject;
  const own = typeof url === "string" && /^\/(files|archives)\//.test(url) ? [url] : [];
  return [...own, ...Object.values(value).flatMap(urlsIn)];
}

/** Whether the links work, by the operation that gave them. */
async function working(links: Map<string, string[]>): Promise<Record<string, boolean[]>> {
  const found: Record<string, boolean[]> = {};
  for (const [name, urls] of links) {
    const each = await Promise.all(urls.map(async (url) => (await fetch(address + url)).ok));
    if (each.length > 0) found[name] = [...new Set(each)];
  }
  return found;
}

const all = (links: object, isWorking: boolean) =>
  Object.fromEntries(Object.keys(links).map((name) => [name, [isWorking]]));

test("links to files end when the file is replaced or withdrawn", async () => {
  const student = await signIn();
  const teacher = school.people.teacher;
  const linkOf = async (operation: string, more: JsonObject = {}) => {
    const path = kernel.kernel.registry.byName(operation)?.path;
    const query = new URLSearchParams({ ...school.inputs[operation]?.(), ...more } as Record<string, string>);
    const headers = { authorization: `Bearer ${student}`, accept: "application/json" };
    const response = await fetch(`${address}${path}?${query}`, { headers });
    return address + String(((await response.json()) as JsonObject).url);
  };
  const replace = async (operation: string) => {
    const uploadId = await kernel.upload(`person:${teacher?.id}`, "other.txt", Buffer.from(operation));
    await kernel.must(teacher?.token ?? null, operation, { ...school.inputs[operation]?.(), uploadId });
  };
  const statusOf = async (link: string) => (await fetch(link, { headers: { range: "bytes=0-1" } })).status;

  const sheet = await linkOf("assignments.downloadAssignmentAttachment");
  assert.equal(await statusOf(sheet), 206);
  await replace("assignments.replaceAssignmentAttachment");
  assert.equal(await statusOf(sheet), 404, "the replaced version is for instructors only");

  const script = await linkOf("materials.getCourseMaterial", { revision: "1" });
  await replace("materials.replaceMaterialFile");
  assert.equal(await statusOf(script), 206, "students may open earlier revisions");
  const revision = school.inputs["materials.withdrawMaterialRevision"]?.() ?? {};
  await kernel.must(teacher?.token ?? null, "materials.withdrawMaterialRevision", revision);
  assert.equal(await statusOf(script), 404, "the withdrawn revision");
});

test("links to files end with the session, with the enrollment, and after a quarter of an hour", async () => {
  const first = await signIn();
  const links = await linksFor(first);
  const open = await working(links);
  assert(Object.keys(open).length >= 7, `only ${Object.keys(open).join(", ")} give links`);
  assert.deepEqual(open, all(open, true));
  await kernel.must(first, "identity.logout", {});
  assert.deepEqual(await working(links), all(open, false), "after signing out");

  const second = await signIn();
  const again = await linksFor(second);
  assert.deepEqual(await working(again), all(open, true), "the links of another session");
  kernel.clock.advance(linkMs);
  assert.deepEqual(await working(again), all(open, false), "after a while");

  const fresh = await linksFor(second);
  await kernel.must(school.people.teacher?.token ?? "", "courses.endEnrollment", {
    enrollmentId: String(school.inputs["courses.endEnrollment"]?.().enrollmentId),
  });
  assert.deepEqual(await working(fresh), all(open, false), "after the enrollment ended");
});
