/** What an operator does after installing: sets up the school with the link from the log, and tries it. */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { schoolClient } from "#app/cluster/school-client.ts";
import { present } from "#base/assert.ts";
import { scannedPage, signIn, until } from "../release/demo-journey.ts";

const admin = { name: "Rowan", email: "rowan@school.example", password: "only for this proof" };

/** Returns the session of the first admin. */
export async function setUpAsAdmin(url: string, readLog: () => Promise<string>) {
  const linkIn = async () => /\/set-up#(\S+)/.exec(await readLog())?.[1];
  await until("the log has the set-up link", async () => (await linkIn()) !== undefined);
  const setUpToken = present(await linkIn(), "the set-up link");
  await schoolClient([url], null)("identity.setUpSchool", { setUpToken, schoolName: "A school", ...admin });
  return signIn(url, admin.email, admin.password);
}

/** Needs the database, the files, a background job and the search index. Returns the admin's session token. */
export async function newSchoolJourney(url: string, readLog: () => Promise<string>): Promise<string> {
  const session = await setUpAsAdmin(url, readLog);
  const course = { code: "SEA-101", term: "Spring", title: "The sea" };
  const { courseId } = await session.call<{ courseId: string }>("courses.createCourse", course);
  const uploadId = await session.upload("tides.pdf", await readFile(scannedPage));
  const material = { courseId, title: "A fax", published: true, uploadId };
  const { materialId } = await session.call<{ materialId: string }>(
    "materials.courseMaterialUpload",
    material,
  );
  await until("a scanned page is found by its words", async () =>
    JSON.stringify(await session.call("search.search", { courseId, text: "tides" })).includes(materialId),
  );
  const question = { courseId, question: "Why does the Moon raise two bulges of water?" };
  await until("the tutor cites the page", async () =>
    /"citation".*event: end/s.test(await session.stream("tutor/ask-llm", question)),
  );
  assert((await fetch(`${url}/sign-in`, { headers: { accept: "text/html" } })).ok);
  return session.token;
}
