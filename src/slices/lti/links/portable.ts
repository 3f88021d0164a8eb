/** Links to tools in imports and exports. A package only has a link's address, which must belong to a tool of the school. */

import type { Kysely } from "kysely";
import { z } from "zod";
import { present } from "#base/assert.ts";
import { emptyPortableItem, type PortableItem, portableKindFor } from "#contributions/portable.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { moveToTrash } from "#slices/activities/api.ts";
import { urlField } from "../schema.ts";
import type { LtiTables } from "../tables.ts";
import { customColumn, findTool, isToolUrl, sentCustom } from "../tools/tools.ts";
import { insertLink, linkRows, linkSubject, linksIn } from "./links.ts";

const Settings = z.object({ url: urlField("The link's address."), custom: sentCustom });

async function toolFor(db: Kysely<LtiTables>, url: string) {
  const tools = await db
    .selectFrom("lti_tools")
    .selectAll()
    .where("enabled", "=", true)
    .orderBy("id")
    .execute();
  return tools.find((tool) => isToolUrl(tool, url));
}

const noToolFor = (url: string) =>
  `Your school has no tool at ${new URL(url).host}. Ask an admin to register it, then import the file again.`;

export const portableLinks = portableKindFor<LtiTables>()({
  kind: "tool_link",
  textLengthMax: 0,
  path: linkSubject.path,
  async problem(db, { settings }) {
    const { url } = Settings.parse(settings);
    return (await toolFor(db, url)) === undefined ? noToolFor(url) : null;
  },
  /** Like every new link, it's a draft: the tool may not know its content in this school. */
  async add(step, { id, title, settings }) {
    const { url, custom } = Settings.parse(settings);
    const tool = await toolFor(step.tx, url);
    if (tool === undefined) throw new Refusal("failed_precondition", noToolFor(url));
    const link = { id, course_id: step.courseId, tool_id: tool.id, title, url, custom: customColumn(custom) };
    await insertLink(step, link);
  },
  /** Scores stay in the gradebook, as when someone removes a link. */
  async remove(step, linkId) {
    const [row] = await linkRows.byIds(step.tx, [linkId]);
    if (row === undefined) return;
    await moveToTrash(step, row);
  },
  existing: linksIn,
  async list(db, courseId) {
    const items: PortableItem[] = [];
    for (const row of await linksIn(db, courseId)) {
      const url =
        row.url ?? present(await findTool(db, row.tool_id), "a tool with links is never removed").launch_url;
      const settings = { url, custom: row.custom };
      items.push({
        ...emptyPortableItem,
        id: row.id,
        title: row.title,
        isPublished: row.published,
        settings,
      });
    }
    return items;
  },
});
