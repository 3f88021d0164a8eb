/** The demo school behind a real HTTP transport, with hidden things that only some people may see. */

import { createHash, hash } from "node:crypto";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { openNode } from "#app/compose.ts";
import { type PersonKey, people } from "#app/demo/school.ts";
import { readConfig } from "#app/settings/config.ts";
import { copyDemoSchool, demoPassword as password } from "#app/testing/demo-school.ts";
import { withoutModel } from "#app/testing/environment.ts";
import { idsIn, type KnownIds, rowsOf, type TableRows } from "#app/testing/known-ids.ts";
import { type Author, type Marker, makeMarkedCourse, type Role } from "#app/testing/marked-course.ts";
import { assert, present } from "#base/assert.ts";
import type { JsonObject, JsonValue } from "#base/json.ts";
import type { Kernel } from "#kernel/kernel.ts";
import type { RegisteredOperation } from "#kernel/run/registry.ts";
import type { Asked } from "./inputs.ts";
import { watchMarkers } from "./marked-texts.ts";

const noLimit = 1_000_000_000;
export interface Somebody {
  readonly name: string;
  /** Null for people without an account. */
  readonly key: PersonKey | null;
  readonly login: "sign-in" | "student-login" | "faculty-login" | null;
  /** Their role in the course in which every text has a unique word. */
  readonly role: Role;
  token: string | null;
  /** Null for people without an account. */
  personId: string | null;
}

export interface FuzzedSchool {
  readonly operations: readonly RegisteredOperation[];
  readonly everybody: readonly Somebody[];
  /** What the node logged as errors. */
  readonly faults: readonly string[];
  ask(
    operation: RegisteredOperation,
    somebody: Somebody,
    asked: Asked,
  ): Promise<{ status: number; type: string; text: string }>;
  /**
   * A hash of each table of the slices, as the same object until one of them changes. Nothing runs in the background, so
   * only calls change them.
   */
  digest(): Promise<Readonly<Record<string, string>>>;
  /** All ids in the rows, including those of uploads. */
  knownIds(): Promise<KnownIds>;
  /** Texts in the school that this person must not see. */
  hiddenFrom(somebody: Somebody): readonly string[];
  /** After a change: runs what follows from it, and signs people in again. Returns false if that is impossible. */
  mend(): Promise<boolean>;
  close(): Promise<void>;
}

export async function openFuzzedSchool(folder: string): Promise<FuzzedSchool> {
  const faults: string[] = [];
  const data = join(folder, "data");
  await copyDemoSchool(data);
  const flags = { data, "http-port": "0", "grpc-port": "0" };
  const { config } = readConfig({ flags, environment: withoutModel, file: null });
  const node = await openNode({
    config,
    log: (level, message, facts) => {
      if (level === "error") faults.push(`${message} ${JSON.stringify(facts)}`);
    },
    webRoot: null,
    limits: { sessionPerMinuteMax: noLimit, anonymousPerMinuteMax: noLimit, addressPerMinuteMax: noLimit },
  });
  const { kernel } = node;
  const url = present(await node.listen(), "a node with all roles listens").http.url;
  await kernel.settle();
  const tables = kernel.registry.slices.flatMap((slice) => Object.keys(slice.tables));
  assert(tables.length > 10, "the slices own tables");

  const post = (path: string, body: JsonValue, token: string | null) =>
    fetch(`${url}/api/v1/${path}`, {
      method: "POST",
      headers: { "content-type": "application/json", ...bearer(token) },
      body: JSON.stringify(body),
    });
  const must = async (path: string, body: JsonValue, token: string | null): Promise<JsonObject> => {
    const response = await post(path, body, token);
    const text = await response.text();
    assert(response.ok, `${path} was answered ${response.status}: ${text}`);
    return JSON.parse(text) as JsonObject;
  };
  const signIn = async (somebody: Somebody) => {
    if (somebody.key === null || somebody.login === null) return;
    const { email } = people[somebody.key];
    const session = await must(`identity/${somebody.login}`, { email, password }, null);
    somebody.token = String(session.token);
    somebody.personId = String((session.person as JsonObject).id);
  };
  const everybody: Somebody[] = [
    { name: "nobody", key: null, login: null, role: "nobody", token: null, personId: null },
    {
      name: "a forger",
      key: null,
      login: null,
      role: "nobody",
      token: "eyJhbGciOiJkaXIifQ..AAAA.AAAA.AAAA",
      personId: null,
    },
    { name: "an admin", key: "rowan", login: "sign-in", role: "admin", token: null, personId: null },
    { name: "an instructor", key: "ines", login: "sign-in", role: "teacher", token: null, personId: null },
    {
      name: "another instructor",
      key: "tomas",
      login: "faculty-login",
      role: "colleague",
      token: null,
      personId: null,
    },
    { name: "a student", key: "mira", login: "sign-in", role: "student", token: null, personId: null },
    {
      name: "another student",
      key: "jonas",
      login: "student-login",
      role: "classmate",
      token: null,
      personId: null,
    },
    { name: "an observer", key: "kofi", login: "sign-in", role: "parent", token: null, personId: null },
  ];
  for (const somebody of everybody) await signIn(somebody);

  const rows = () => rowsOf(kernel.store, tables);
  // Most calls commit nothing. Then there is no need to read the tables.
  let known: { position: number; digest: Readonly<Record<string, string>> } = { position: -1, digest: {} };
  const digest = async () => {
    const { position } = kernel.store.status();
    if (position === known.position) return known.digest;
    const digest = Object.fromEntries((await rows()).map(hashed));
    // Refused commands are committed too, in the audit trail. Then nothing changed, and the digest stays the same object.
    known = { position, digest: isDeepStrictEqual(digest, known.digest) ? known.digest : digest };
    return known.digest;
  };
  const identity = present(
    kernel.registry.slices.find(({ name }) => name === "identity"),
    "identity",
  );
  const identityTables = Object.keys(identity.tables);
  /** The digest when everyone was last known to be signed in. */
  let checked = known.digest;
  const isIn = async (somebody: Somebody) => {
    const response = await fetch(`${url}/api/v1/identity/who-am-i`, { headers: bearer(somebody.token) });
    await response.body?.cancel();
    return response.ok;
  };
  /** Signs people in again if their session has ended. Returns false if that is impossible. */
  const renewSessions = async () => {
    for (const somebody of everybody) {
      if (somebody.key === null || (await isIn(somebody))) continue;
      await signIn(somebody).catch(() => {});
      if (!(await isIn(somebody))) return false;
    }
    return true;
  };
  const uploads = await Promise.all(
    everybody
      .filter(({ key }) => key !== null)
      .map((each) => sendText(url, present(each.token, each.name), "A text.\n")),
  );
  const hidden = await hide(must, everybody, (token, text) => sendText(url, token, text));
  const marked = await markCourse(kernel, everybody, { must, url });
  await kernel.settle();
  const watch = watchMarkers(marked, await rows());

  return {
    operations: kernel.registry.operations,
    everybody,
    faults,
    async ask(operation, somebody, asked) {
      const isRead = "query" in asked;
      const search = isRead
        ? `?${new URLSearchParams([...asked.query].map(([name, value]): [string, string] => [name, value]))}`
        : "";
      const response = await fetch(url + operation.path + search, {
        method: operation.method,
        redirect: "manual",
        headers: {
          ...bearer(somebody.token),
          ...(isRead ? {} : { "content-type": "application/json" }),
          ...(isRead || asked.key === null ? {} : { "idempotency-key": asked.key }),
        },
        ...(isRead ? {} : { body: asked.body }),
      });
      const type = response.headers.get("content-type") ?? "";
      return { status: response.status, type, text: await response.text() };
    },
    digest,
    async knownIds() {
      const nothing = "00000000-0000-7000-8000-000000000000";
      return new Map([...idsIn(await rows()), ["upload", uploads], ["nothing", [nothing]]]);
    },
    hiddenFrom: (somebody) => [
      ...hidden.filter(({ from }) => from(somebody)).map(({ text }) => text),
      ...watch.hiddenFrom(somebody.role, somebody.personId),
    ],
    async mend() {
      const now = await digest();
      const haveAccountsChanged = identityTables.some((table) => now[table] !== checked[table]);
      if (haveAccountsChanged && !(await renewSessions())) return false;
      checked = now;
      await kernel.settle();
      watch.look(await rows());
      return true;
    },
    close: () => node.close(),
  };
}

/** Creates the course in which every text has a unique word, through the same transport. */
async function markCourse(
  kernel: Kernel,
  everybody: readonly Somebody[],
  transport: {
    readonly must: (path: string, body: JsonValue, token: string | null) => Promise<JsonObject>;
    readonly url: string;
  },
): Promise<readonly Marker[]> {
  const personIn = (author: Author) => {
    const { key, personId, token } = present(
      everybody.find(({ role }) => role === author),
      author,
    );
    const { email } = people[present(key, author)];
    return { email, id: present(personId, author), token: present(token, author) };
  };
  const authors = {
    teacher: personIn("teacher"),
    student: personIn("student"),
    classmate: personIn("classmate"),
  };
  const { markers } = await makeMarkedCourse({
    now: Date.now(),
    kernel,
    people: authors,
    async must<Output>(author: Author, name: string, input: JsonObject) {
      const { method, path, returns } = present(kernel.registry.byName(name), name);
      const { token } = authors[author];
      if (method === "POST")
        return (await transport.must(path.replace("/api/v1/", ""), input, token)) as Output;
      const query = new URLSearchParams(
        Object.entries(input).map(([field, value]): [string, string] => [field, String(value)]),
      );
      const response = await fetch(`${transport.url}${path}?${query}`, { headers: bearer(token) });
      assert(response.ok, `${name} was answered ${response.status}`);
      // HTTP sends a file's bytes instead of its description.
      if (returns === "blob") return { sha256: hash("sha256", await response.bytes()) } as Output;
      return (await response.json()) as Output;
    },
    settle: () => kernel.settle(),
    upload: (author, fileName, text) => sendText(transport.url, authors[author].token, text, fileName),
  });
  return markers;
}

/** Adds marked texts that only some people may see: a draft, an answer to someone, an unreleased grade. */
async function hide(
  must: (path: string, body: JsonValue, token: string | null) => Promise<JsonObject>,
  everybody: readonly Somebody[],
  upload: (token: string, text: string) => Promise<string>,
): Promise<readonly { readonly text: string; readonly from: (somebody: Somebody) => boolean }[]> {
  const tokenOf = (key: PersonKey) =>
    present(everybody.find((each) => each.key === key)?.token, `a token of ${key}`);
  const course = await must(
    "courses/create-course",
    { code: "HIDE-1", term: "Autumn 2026", title: "HIDDEN-course" },
    tokenOf("ines"),
  );
  const joined = { joinCode: String(course.joinCode) };
  await must("courses/join-course", joined, tokenOf("mira"));
  const { courseId } = course;
  await must(
    "assignments/create-assignment",
    { courseId: String(courseId), title: "HIDDEN-draft", pointsMax: 10 },
    tokenOf("ines"),
  );
  await must(
    "forum/create-thread",
    { courseId: String(courseId), title: "HIDDEN-query", body: "Between us." },
    tokenOf("mira"),
  );
  const { assignmentId } = await must(
    "assignments/create-assignment",
    { courseId: String(courseId), title: "An essay", pointsMax: 10, published: true },
    tokenOf("ines"),
  );
  const { submissionId } = await must(
    "assignments/submit-assignment",
    {
      assignmentId: String(assignmentId),
      uploadId: await upload(present(tokenOf("mira"), "mira"), "HIDDEN-essay\n"),
    },
    tokenOf("mira"),
  );
  await must(
    "assignments/grade-submission",
    { submissionId: String(submissionId), points: 7, feedback: "HIDDEN-feedback", version: 1 },
    tokenOf("ines"),
  );
  const staff: readonly (PersonKey | null)[] = ["rowan", "ines"];
  const isOf = (keys: readonly (PersonKey | null)[]) => (somebody: Somebody) => !keys.includes(somebody.key);
  return [
    // Kofi observes Mira, so he sees her courses and what is released to her.
    { text: "HIDDEN-course", from: isOf([...staff, "mira", "kofi"]) },
    { text: "HIDDEN-draft", from: isOf(staff) },
    { text: "HIDDEN-essay", from: isOf([...staff, "mira"]) },
    // The fuzz itself may release a grade. Then she can see it, but no other student ever can.
    { text: "HIDDEN-feedback", from: isOf([...staff, "mira", "kofi"]) },
    { text: "HIDDEN-query", from: isOf([...staff, "mira"]) },
    { text: joined.joinCode, from: isOf(staff) },
    { text: people.lena.email, from: isOf([...staff, "tomas"]) },
  ];
}

/** Uploads a small text. Returns its id. */
async function sendText(url: string, token: string, body: string, fileName = "a.txt"): Promise<string> {
  const response = await fetch(`${url}/api/v1/uploads`, {
    method: "POST",
    headers: {
      ...bearer(token),
      "tus-resumable": "1.0.0",
      "upload-length": String(Buffer.byteLength(body)),
      "upload-metadata": `filename ${Buffer.from(fileName).toString("base64")}`,
      "content-type": "application/offset+octet-stream",
    },
    body,
  });
  return present(response.headers.get("location")?.split("/").at(-1), "the address of the upload");
}

function hashed([table, rows]: TableRows[number]): [string, string] {
  return [table, createHash("sha256").update(JSON.stringify(rows)).digest("base64url")];
}

function bearer(token: string | null): Record<string, string> {
  return token === null ? {} : { authorization: `Bearer ${token}` };
}
