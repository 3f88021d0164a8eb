/** A new course in the demo school, with students who ask its tutor over HTTP. */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { basename, parse } from "node:path";
import type { OutputOf } from "#app/client-types.ts";
import { schoolClient } from "#app/cluster/school-client.ts";
import { people } from "#app/demo/school.ts";
import { present } from "#base/assert.ts";
import { eventsOf } from "#shared/stream-events.ts";
import { password } from "../pages/school.ts";

export type Classroom = Awaited<ReturnType<typeof openClassroom>>;

/** Counted from sending the question. */
export interface Timing {
  readonly firstWordMs: number;
  readonly lastWordMs: number;
  readonly savedMs: number;
  readonly isCited: boolean;
}

export async function openClassroom(url: string, size: number) {
  const visitor = schoolClient([url], null);
  const signIn = async (email: string) =>
    ((await visitor("identity.signIn", { email, password })) as { token: string }).token;
  const adminToken = await signIn(people.rowan.email);
  const admin = schoolClient([url], adminToken);
  const course = { code: "PY-1", term: "Autumn", title: "Introduction to Python", summary: "" };
  const { courseId } = (await admin("courses.createCourse", course)) as { courseId: string };
  const students: ((question: string) => Promise<Timing>)[] = [];
  for (let at = 0; at < size; at++) {
    const email = `student${at}@school.test`;
    const added = (await admin("identity.addPerson", {
      name: `Student ${at}`,
      email,
      roles: ["student"],
    })) as { invitationLink: string };
    await visitor("identity.acceptInvitation", { invitationToken: added.invitationLink, password });
    await admin("courses.enrollPerson", { courseId, email, role: "student" });
    const token = await signIn(email);
    students.push((question) => timeAnswer(url, token, { courseId, question }));
  }
  return {
    students,
    async publish(path: string) {
      const uploadId = await upload(url, adminToken, path);
      await admin("materials.courseMaterialUpload", {
        courseId,
        uploadId,
        title: parse(path).name,
        published: true,
      });
    },
    async isFound() {
      const state = (await admin("search.getIndexState", {})) as OutputOf<"search.getIndexState">;
      assert.equal(state.failedFiles, 0, "every file can be read");
      assert.equal(state.modelProblem, null);
      const byWords = state.position >= state.eventLogPosition && state.queuedFiles === 0;
      return { byWords, byMeaning: byWords && state.entriesWithoutVector === 0 };
    },
  };
}

async function upload(url: string, token: string, path: string): Promise<string> {
  const body = await readFile(path);
  const headers = {
    authorization: `Bearer ${token}`,
    "tus-resumable": "1.0.0",
    "upload-length": String(body.length),
    "upload-metadata": `filename ${Buffer.from(basename(path)).toString("base64")}`,
    "content-type": "application/offset+octet-stream",
  };
  const response = await fetch(`${url}/api/v1/uploads`, { method: "POST", headers, body });
  return present(response.headers.get("location")?.split("/").at(-1), "the address of the upload");
}

async function timeAnswer(url: string, token: string, input: object): Promise<Timing> {
  const began = performance.now();
  const response = await fetch(`${url}/api/v1/tutor/ask-llm`, {
    method: "POST",
    headers: { authorization: `Bearer ${token}`, "content-type": "application/json" },
    body: JSON.stringify(input),
  });
  const arrivals: { chunk: OutputOf<"tutor.askLlm">; ms: number }[] = [];
  for await (const { event, data } of eventsOf<OutputOf<"tutor.askLlm">>(response)) {
    if (event === "error") throw new Error(`An answer failed: ${JSON.stringify(data)}`);
    if (event !== "end") arrivals.push({ chunk: data, ms: performance.now() - began });
  }
  const words = arrivals.filter(({ chunk }) => chunk.text !== undefined);
  return {
    firstWordMs: present(words[0], "the answer has text").ms,
    lastWordMs: present(words.at(-1), "the answer has text").ms,
    savedMs: present(
      arrivals.find(({ chunk }) => chunk.saved),
      "the answer is saved",
    ).ms,
    isCited: arrivals.some(({ chunk }) => chunk.citation !== undefined),
  };
}
