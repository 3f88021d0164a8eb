/** Quizzes in real browsers, on three real nodes. Leaves its screenshots in `.cache/journey-quiz`. */
import assert from "node:assert/strict";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { builtWeb } from "#app/web-build.ts";
import { launchBrowser } from "../../web/test/browser.ts";
import { everyType } from "./quiz/every-type.ts";
import { fromAChapter } from "./quiz/from-a-chapter.ts";
import { withQuizSchool } from "./quiz/school.ts";
import { stageOf } from "./quiz/stage.ts";
import type { ProofOptions } from "./run.ts";

/** It has only one size. */
export const hasSample = false;

export async function prove({ print }: ProofOptions): Promise<void> {
  const folder = join(import.meta.dirname, "../../.cache/journey-quiz");
  await rm(folder, { recursive: true, force: true });
  await builtWeb(print);
  await withQuizSchool({ studentCount: 15 }, async (school) => {
    const browser = await launchBrowser();
    const stage = stageOf(school, browser, folder);
    try {
      await everyType(stage);
      print("11 types were answered by keyboard, kept through a reload, and submitted when the time was up");
      await fromAChapter(stage);
      print(
        "10 generated questions: the student lost the connection and the node, moved to a phone, and lost no answer",
      );
    } catch (error) {
      for (const page of browser.contexts().flatMap((context) => context.pages()))
        await stage.shoot(page, "broken");
      throw error;
    } finally {
      print(`screenshots: ${folder}`);
      for (const problem of stage.problems) print(problem);
      await browser.close();
    }
    assert.equal(stage.problems.length, 0, "some pages have problems");
  });
}
