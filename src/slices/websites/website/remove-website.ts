import { z } from "zod";
import { lanes } from "#kernel/declare/job.ts";
import type { Step } from "#kernel/declare/step.ts";
import { dropPage, pageHeads } from "../pages/pages.ts";
import { changesWebsite } from "../policy.ts";
import { dropOldRun } from "../runs/runs.ts";
import { websiteIdField } from "../schema.ts";
import { job, operation, type WebsitesTables } from "../tables.ts";
import { changeWebsite } from "./websites.ts";

const rowsAtOnce = 300;
const pagesAtOnce = 25;

/** Its pages disappear immediately. Courses that use a website of the library keep theirs, and fetch it themselves. */
export const removeWebsite = operation({
  name: "websites.removeWebsite",
  summary: "Removes a website with its pages and raw copies.",
  kind: "command",
  input: z.strictObject({ websiteId: websiteIdField }),
  output: z.object({}),
  policy: changesWebsite,
  async handle({ tx, now, enqueue, input: { websiteId } }) {
    await discardWebsite({ tx, now, enqueue }, websiteId);
    return {};
  },
});

/** Hides a website, and starts the job that deletes it. */
export async function discardWebsite(
  { tx, now, enqueue }: Pick<Step<WebsitesTables>, "tx" | "now" | "enqueue">,
  websiteId: string,
): Promise<void> {
  await changeWebsite(tx, websiteId, { removed_at: now, next_run_at: null });
  await enqueue(deleteWebsite, { websiteId });
}

export const deleteWebsite = job<{ websiteId: string }, Record<string, never>>({
  name: "websites.deleteWebsite",
  title: "Delete a website's pages",
  lane: lanes.bulk,
  inputSchema: z.object({ websiteId: z.string() }),
  async run({ input, write }) {
    while (await write((step) => deleteSomeOf(step, input.websiteId)));
    return {};
  },
});

/** Deletes as much of a website as fits into a step. Returns whether there is more. */
export async function deleteSomeOf(step: Step<WebsitesTables>, websiteId: string): Promise<boolean> {
  const { tx, now } = step;
  const followers = tx
    .selectFrom("websites")
    .select("id")
    .where("library_id", "=", websiteId)
    .limit(rowsAtOnce);
  const { numUpdatedRows } = await tx
    .updateTable("websites")
    .set({ library_id: null, next_run_at: now })
    .where("id", "in", followers)
    .executeTakeFirstOrThrow();
  if (numUpdatedRows > 0n || (await dropOldRun(tx, websiteId, 0))) return true;
  const pages = await pageHeads(tx).where("website_id", "=", websiteId).limit(pagesAtOnce).execute();
  for (const page of pages) await dropPage(step, page);
  if (pages.length === 0) await tx.deleteFrom("websites").where("id", "=", websiteId).execute();
  return pages.length > 0;
}
