import { z } from "zod";
import { changedBy } from "#kernel/declare/actor.ts";
import { knownTo } from "#slices/activities/api.ts";
import { belongsToCourse, courseIdField, teaches } from "#slices/courses/api.ts";
import { hundredthsOf, lineItemsIn } from "../services/line-items.ts";
import { operation } from "../tables.ts";
import { linksIn } from "./links.ts";

const ToolLink = z
  .object({
    linkId: z.string(),
    version: z.int(),
    title: z.string(),
    toolName: z.string(),
    isAvailable: z.boolean().meta({ description: "False if an admin has turned the tool off." }),
    sharesIdentity: z.boolean().meta({ description: "Whether the tool gets your name and email address." }),
    isPublished: z.boolean(),
    grades: z.array(
      z.object({
        lineItemId: z.string(),
        label: z.string(),
        pointsMax: z.number(),
        points: z.number().nullable().meta({ description: "What the tool has given you." }),
        comment: z.string().nullable(),
      }),
    ),
  })
  .meta({ id: "ToolLink" });

export const listToolLinks = operation({
  name: "lti.listToolLinks",
  summary: "Lists a course's links to LTI tools. People who teach also get the tools that they can add.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField }),
  output: z.object({
    links: z.array(ToolLink),
    tools: z.array(z.object({ toolId: z.string(), name: z.string(), hasDeepLinking: z.boolean() })),
  }),
  policy: belongsToCourse,
  async handle({ input: { courseId }, found: { access }, actor, db }) {
    const all = await linksIn(db, courseId);
    const tools = await db
      .selectFrom("lti_tools")
      .select(["id", "name", "enabled", "shares_identity", "deep_link_url"])
      .orderBy("id")
      .execute();
    const lineItems = Map.groupBy(await lineItemsIn(db, courseId), (row) => row.parent_id);
    const own = await db
      .selectFrom("lti_scores")
      .selectAll()
      .where("course_id", "=", courseId)
      .where("person_id", "=", changedBy(actor))
      .execute();
    const scores = new Map(own.map((score) => [score.line_item_id, score]));
    const links = (await knownTo({ database: db, actor }, all, { forObservers: true })).map((link) => {
      const tool = tools.find(({ id }) => id === link.tool_id);
      const grades = (lineItems.get(link.id) ?? []).map((item) => {
        const hundredths = hundredthsOf(item, scores.get(item.id));
        return {
          lineItemId: item.id,
          label: item.title,
          pointsMax: item.points_max_hundredths / 100,
          points: hundredths === null ? null : hundredths / 100,
          comment: scores.get(item.id)?.comment ?? null,
        };
      });
      return {
        linkId: link.id,
        version: link.version,
        title: link.title,
        toolName: tool?.name ?? "",
        isAvailable: tool?.enabled === true,
        sharesIdentity: tool?.shares_identity === true,
        isPublished: link.published,
        grades,
      };
    });
    const offered = teaches(access) ? tools.filter(({ enabled }) => enabled) : [];
    return {
      links,
      tools: offered.map((tool) => ({
        toolId: tool.id,
        name: tool.name,
        hasDeepLinking: tool.deep_link_url !== null,
      })),
    };
  },
});
