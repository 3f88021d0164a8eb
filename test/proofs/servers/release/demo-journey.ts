/** A walk through a running demo school that needs every thread, process, model and library that is loaded late. */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { schoolClient } from "#app/cluster/school-client.ts";
import { people } from "#app/demo/school.ts";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";

/** Only OCR can read its words. */
export const scannedPage = join(
  import.meta.dirname,
  "../../../../src/engines/documents/testdata/tides-fax.pdf",
);
const waitMsMax = 180_000;

export interface JourneyOptions {
  readonly url: string;
  /** The password of the demo's accounts. */
  readonly password: string;
  readonly print: (line: string) => void;
}

/** Throws if a step fails. */
export async function demoJourney({ url, password, print }: JourneyOptions): Promise<void> {
  const page = await (await fetch(`${url}/sign-in`, { headers: { accept: "text/html" } })).text();
  const script = present(/src="(\/assets\/[^"]+)"/.exec(page)?.[1], "the page has a script");
  for (const path of [script, "/docs", "/licenses.md"]) assert((await fetch(url + path)).ok, path);

  const [admin, instructor, student] = [
    await signIn(url, people.rowan.email, password),
    await signIn(url, people.ines.email, password),
    await signIn(url, people.mira.email, password),
  ];
  const courses = await instructor.call<{ items: { courseId: string; code: string }[] }>(
    "courses.listCourses",
    {},
  );
  const { courseId } = present(
    courses.items.find(({ code }) => code === "SKY-101"),
    "the demo's course",
  );

  const material = {
    courseId,
    title: "A fax",
    published: true,
    uploadId: await instructor.upload("a.pdf", await readFile(scannedPage)),
  };
  const { materialId } = await instructor.call<{ materialId: string }>(
    "materials.courseMaterialUpload",
    material,
  );
  await until("a scanned page is found by its words", async () =>
    JSON.stringify(await student.call("search.search", { courseId, text: "tides" })).includes(materialId),
  );
  await until("all texts have vectors", async () => {
    const index = await admin.call<JsonObject>("search.getIndexState", {});
    assert.deepEqual([index.modelProblem, index.failedFiles], [null, 0]);
    return index.entriesWithoutVector === 0;
  });

  const answer = await student.stream("tutor/ask-llm", {
    courseId,
    question: "How did Eratosthenes measure the Earth?",
  });
  assert.match(answer, /"citation".*event: end/s);

  const decks = await instructor.call<{ items: { deckId: string }[] }>("slides.listDecks", { courseId });
  for (const format of ["pptx", "pdf"]) {
    const { deckId } = present(decks.items[0], "the demo's deck");
    const { exportId } = await instructor.call<{ exportId: string }>("slides.exportDeck", { deckId, format });
    await until(
      `slides are exported as ${format}`,
      async () => (await instructor.call<JsonObject>("slides.getDeckExport", { exportId })).file !== null,
    );
  }

  const uploadId = await instructor.upload("a.gift", Buffer.from("Which is a planet? {=Mars ~Vega}\n"));
  const { importId } = await instructor.call<{ importId: string }>("question-bank.uploadItemImport", {
    courseId,
    uploadId,
  });
  await until(
    "a question file is read",
    async () => (await instructor.call<JsonObject>("question-bank.getItemImport", { importId })).exact === 1,
  );

  assert.notDeepEqual((await admin.call<JsonObject>("system.listAuditEntries", {})).items, []);
  print("pages, OCR, search by meaning, the tutor, slides, an import and a long read all work");
}

/** A person's session, with ways to call, ask and upload. */
export async function signIn(url: string, email: string, password: string) {
  const { token } = (await schoolClient([url], null)("identity.signIn", { email, password })) as {
    token: string;
  };
  const authorization = `Bearer ${token}`;
  const client = schoolClient([url], token);
  return {
    token,
    call: <Output>(operation: string, input: JsonObject) => client(operation, input) as Promise<Output>,
    /** The events of a stream, as they were sent. */
    async stream(path: string, input: JsonObject): Promise<string> {
      const headers = { authorization, "content-type": "application/json" };
      return (
        await fetch(`${url}/api/v1/${path}`, { method: "POST", headers, body: JSON.stringify(input) })
      ).text();
    },
    /** Returns the upload's id. */
    async upload(fileName: string, body: Buffer<ArrayBuffer>): Promise<string> {
      const headers = {
        authorization,
        "tus-resumable": "1.0.0",
        "upload-length": String(body.length),
        "upload-metadata": `filename ${btoa(fileName)}`,
        "content-type": "application/offset+octet-stream",
      };
      const response = await fetch(`${url}/api/v1/uploads`, { method: "POST", headers, body });
      return present(response.headers.get("location")?.split("/").at(-1), "the address of the upload");
    },
  };
}

/** Asks until the answer is yes. Throws after three minutes. */
export async function until(what: string, isDone: () => Promise<boolean>, intervalMs = 500): Promise<void> {
  const giveUpAt = performance.now() + waitMsMax;
  while (!(await isDone())) {
    assert(performance.now() < giveUpAt, `It took too long until ${what}.`);
    await sleep(intervalMs);
  }
}
