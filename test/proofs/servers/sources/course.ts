/** What the proofs of websites and recordings share: an empty course, and a student who asks its tutor. */
import { mkdirSync } from "node:fs";
import { resolve } from "node:path";
import type { Page } from "playwright-core";
import { type PersonKey, people } from "#app/demo/school.ts";
import { wholeAnswer } from "#shared/whole-answer.ts";
import type { Chunk } from "#slices/tutor/pipeline/chunks.ts";
import type { Demo } from "../../../../web/test/demo.ts";
import { lookAt } from "../../browser/look-at.ts";
import { eventually } from "../school.ts";

type Call = <Output>(who: PersonKey, operation: string, input: object) => Promise<Output>;

/** For what a model does on a small machine. */
export const slowMsMax = 900_000;

/** Ines teaches it, and Mira studies in it. */
export async function createCourse(call: Call): Promise<string> {
  const course = { code: "PY-1", term: "Autumn 2026", title: "Python for beginners", summary: "" };
  const { courseId } = await call<{ courseId: string }>("ines", "courses.createCourse", course);
  await call("ines", "courses.enrollPerson", { courseId, email: people.mira.email, role: "student" });
  return courseId;
}

/** Waits until everything has its vectors. */
export async function indexed(demo: Demo): Promise<void> {
  type State = { entriesWithoutVector: number; queuedFiles: number };
  await demo.call("rowan", "search.search", { text: "anything" });
  await eventually(async () => {
    const state = await demo.call<State>("rowan", "search.getIndexState", {});
    return state.entriesWithoutVector + state.queuedFiles === 0 || undefined;
  }, slowMsMax);
}

export async function askTutor(demo: Demo, who: PersonKey, input: { courseId: string; question: string }) {
  const { chunks } = await demo.kernel.stream({
    operation: "tutor.askLlm",
    input,
    token: await demo.tokenOf(who),
    idempotencyKey: null,
    atLeast: null,
    requestId: "proof",
    origin: { transport: "internal", address: null, agent: "proof" },
  });
  return wholeAnswer(await Array.fromAsync(chunks as AsyncIterable<unknown> as AsyncIterable<Chunk>));
}

/** Asks on the tutor's page. Returns the page and the link of the first source. */
export async function askInBrowser(demo: Demo, courseId: string, question: string) {
  const page = await demo.openAs("mira", `/courses/${courseId}/tutor`);
  await page.getByRole("textbox", { name: "Your question" }).fill(question);
  await page.getByRole("button", { name: "Send question" }).click();
  return { page, source: page.getByRole("list", { name: "Sources" }).getByRole("link").first() };
}

/** Saves screenshots in `tmp/<name>`, and collects what is wrong with the pages. */
export function screenshotsIn(name: string) {
  const folder = resolve(import.meta.dirname, "../../../../tmp", name);
  mkdirSync(folder, { recursive: true });
  const problems: string[] = [];
  return {
    problems,
    look: async (page: Page, about: string) => problems.push(...(await lookAt(page, folder, about))),
  };
}
