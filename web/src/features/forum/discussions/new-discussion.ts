/** How the short form for new work creates a graded discussion. The forum's own form also has polls, files and sections. */
import { runCommand } from "../../../client/data.ts";
import type { NewKind } from "../../../shared/work/new-kind.ts";
import { text } from "../../../ui/text.ts";
import { forumPath } from "../post.ts";
import "../messages.ts";

export const newDiscussion: NewKind = {
  date: "due",
  points: 10,
  textLabel: () => text("discussion.prompt"),
  hint: () => text("discussion.newHint"),
  async create(
    { courseId, title, date: dueAt, points: pointsMax, categoryId = null, text: body, assigned },
    key,
  ) {
    const input = { courseId, title, body, grading: { pointsMax, dueAt, categoryId }, ...assigned };
    const { threadId } = await runCommand("forum.startDiscussion", input, key);
    return { path: `${forumPath(courseId)}/${threadId}` };
  },
};
