/** Another assistant uses a course, with the official MCP client. */
import assert from "node:assert/strict";
import { PassThrough } from "node:stream";
import { after, before, type TestContext, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { Client, type ClientOptions, StreamableHTTPClientTransport } from "@modelcontextprotocol/client";
import { StdioServerTransport } from "@modelcontextprotocol/server/stdio";
import { runCli } from "#api/cli/program.ts";
import { createHttpTransport, type HttpTransport } from "#api/http/server.ts";
import { mcpCommand } from "#api/mcp/over-stdio.ts";
import { sessionOperations } from "#app/session-operations.ts";
import { slices } from "#app/slices.ts";
import { systemClock } from "#base/clock.ts";
import type { JsonObject } from "#base/json.ts";
import { seededRandom } from "#base/random.ts";
import { openTestKernel, type TestKernel } from "#kernel/testing.ts";
import { createAuthenticator } from "#slices/identity/api.ts";
import { buildSchool } from "#slices/identity/fixtures.ts";

const question = "Why is the sea salty?";
let kernel: TestKernel;
let transport: HttpTransport;
let school: Awaited<ReturnType<typeof buildSchool>>;
let url: string;
let courseId: string;
let sourceId: string;
let draftId: string;

const teach = (operation: string, input: JsonObject) =>
  kernel.must<Record<"courseId" | "materialId" | "assignmentId", string>>(
    school.instructor.token,
    operation,
    input,
  );

before(async () => {
  kernel = await openTestKernel({ slices, authenticator: createAuthenticator });
  school = await buildSchool(kernel);
  ({ courseId } = await teach("courses.createCourse", { code: "SEA-1", term: "Fall", title: "Oceans" }));
  await teach("courses.enrollPerson", { courseId, email: school.student.email, role: "student" });
  const page = {
    courseId,
    title: "Water",
    text: "# Tides\n\nThe **Moon** pulls.\n\n# Waves\n\nThe wind pushes.",
  };
  sourceId = (await teach("materials.createPage", { ...page, published: true })).materialId;
  draftId = (await teach("materials.createPage", { ...page, published: false })).materialId;
  await teach("tutor.createCourseAnswer", {
    courseId,
    question,
    answer: "Rivers wash minerals out of rocks.",
  });
  await kernel.kernel.settle();
  transport = await createHttpTransport({
    kernel: kernel.kernel,
    log: () => {},
    clock: systemClock,
    random: seededRandom(3),
    webRoot: null,
    version: "0.0.0-test",
    sessions: sessionOperations,
    settings: { host: "127.0.0.1", port: 0, publicUrl: null, tls: null, trustedProxies: [] },
  });
  ({ url } = await transport.listen());
});
after(async () => {
  await transport.close();
  await kernel.close();
});

async function connect(context: TestContext, limits: JsonObject = {}, options: ClientOptions = {}) {
  const { secret } = await kernel.must<{ secret: string }>(
    school.student.token,
    "identity.createAccessToken",
    { name: "Assistant", ...limits },
  );
  const client = new Client({ name: "test", version: "1" }, options);
  context.after(() => client.close());
  const requestInit = { headers: { authorization: `Bearer ${secret}` } };
  await client.connect(new StreamableHTTPClientTransport(new URL("/mcp", url), { requestInit }));
  return client;
}

async function use(client: Client, name: string, input: JsonObject): Promise<JsonObject> {
  const { isError, content, structuredContent } = await client.callTool({ name, arguments: input });
  if (isError) throw new Error(JSON.stringify(content));
  return structuredContent as JsonObject;
}

async function useEveryTool(client: Client) {
  assert.deepEqual(
    (await client.listTools()).tools.map(({ name }) => name),
    ["courses_list_courses", "search_search", "search_read_passages", "tutor_ask_llm"],
  );
  assert.partialDeepStrictEqual(await use(client, "courses_list_courses", {}), { items: [{ courseId }] });
  assert.partialDeepStrictEqual(await use(client, "search_search", { text: "moon" }), {
    items: [{ sourceId }],
  });
  const read = (input: JsonObject) =>
    use(client, "search_read_passages", { courseId, sourceId, limit: 1, ...input });
  const { items, nextCursor: cursor = null } = await read({});
  assert.partialDeepStrictEqual(items, [{ heading: "Tides", text: "The **Moon** pulls." }]);
  assert.partialDeepStrictEqual(await read({ cursor }), { items: [{ heading: "Waves" }], nextCursor: null });
  await assert.rejects(read({ sourceId: draftId }), /can't see it/);
  const { text, citations } = await use(client, "tutor_ask_llm", { courseId, question });
  assert.match(String(text), /Rivers wash minerals/);
  assert.partialDeepStrictEqual(citations, [{ kind: "course_answer", title: question }]);
}

for (const mode of ["legacy", { pin: "2026-07-28" }] as const)
  test(`every tool works over HTTP, in the protocol ${JSON.stringify(mode)}`, async (context) =>
    useEveryTool(await connect(context, {}, { versionNegotiation: { mode } })));

test("every tool works through lyceum mcp, which ends with its input", async () => {
  const { registry } = kernel.kernel;
  const terminal = {
    stdin: new PassThrough(),
    stdout: new PassThrough(),
    stderr: process.stderr,
    environment: { LYCEUM_URL: url, LYCEUM_TOKEN: school.student.token, HOME: kernel.folder },
    wait: async () => {},
    timeLimit: AbortSignal.timeout,
    now: Date.now,
  };
  const parts = {
    registry,
    terminal,
    fetch,
    agent: "test",
    version: "1",
    sessions: sessionOperations,
    nodes: { operation: null, addressesIn: () => [] },
    nodeCommands: [],
    composedCommands: [mcpCommand(registry, "1", terminal)],
  };
  const status = runCli(parts, ["mcp"]);
  const client = new Client({ name: "test", version: "1" });
  // Both ends frame messages the same way, and this transport needs no process.
  await client.connect(new StdioServerTransport(terminal.stdout, terminal.stdin));
  await useEveryTool(client);
  terminal.stdin.end();
  assert.equal(await status, 0);
});

test("it needs a token, and keeps to the token's limits", async (context) => {
  const statusOf = async (headers: Record<string, string>, body = "{}") =>
    (
      await fetch(`${url}/mcp`, {
        method: "POST",
        body,
        headers: { "content-type": "application/json", ...headers },
      })
    ).status;
  assert.equal(await statusOf({}), 401);
  assert.equal(await statusOf({ authorization: "Bearer wrong" }), 401);
  assert.equal(await statusOf({ authorization: `Bearer ${school.student.token}` }, "[{}]"), 400);
  const client = await connect(context, { readOnly: true, courseIds: [courseId] });
  assert(client.getInstructions()?.includes(courseId));
  await use(client, "search_read_passages", { courseId, sourceId });
  await assert.rejects(use(client, "tutor_ask_llm", { courseId, question }), /can only read/);
  await assert.rejects(use(client, "search_search", { courseId, text: "a".repeat(100_000) }), /text/);
  await assert.rejects(use(client, "identity_get_school", {}), /not found/);
});

test("closed-book work closes it too, and says why", async (context) => {
  const exam = {
    courseId,
    title: "Exam",
    pointsMax: 10,
    published: true,
    dueAt: kernel.clock.now() + 60_000,
  };
  const { assignmentId } = await teach("assignments.createAssignment", exam);
  await teach("tutor.setWorkMode", { courseId, workId: assignmentId, mode: "closed_book" });
  const client = await connect(context);
  const inputs = {
    search_search: { text: "moon" },
    search_read_passages: { sourceId },
    tutor_ask_llm: { question },
  };
  for (const [name, input] of Object.entries(inputs))
    await assert.rejects(use(client, name, { courseId, ...input }), /“Exam” is closed book.* until /);
});

test("listing the tools is charged to the caller's share", async (context) => {
  const client = await connect(context);
  // Only the transport's own work takes time here: it goes through all operations to find the tools.
  let usedMs = 0;
  const { registry } = kernel.kernel;
  const { operations } = registry;
  Object.assign(kernel.clock, { threadCpuMs: () => usedMs });
  Object.defineProperty(registry, "operations", {
    get() {
      usedMs = 1_000;
      return operations;
    },
  });
  await client.listTools();
  const next = client.listTools();
  await teach("courses.listCourses", {});
  assert.equal(await Promise.race([next, sleep(1_000, "paused")]), "paused");
  kernel.clock.advance(2_000);
  await next;
});
