/** Drafts belong to a student or a group. If that changes for an assignment, their authors no longer see them. */
import { read } from "../../../client/client.ts";
import type { ReadOutput } from "../../../client/contract.ts";

type Page = ReadOutput<"assignments.listSubmissions">;

export async function countDraftsOf(assignmentId: string): Promise<number> {
  let count = 0;
  let cursor: string | null | undefined;
  while (cursor !== null) {
    const page: Page = await read("assignments.listSubmissions", {
      assignmentId,
      limit: 100,
      ...(cursor === undefined ? {} : { cursor }),
    });
    count += page.items.filter(({ state }) => state === "draft").length;
    cursor = page.nextCursor;
  }
  return count;
}
