import { z } from "zod";
import { invalidField } from "#kernel/declare/errors.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import { courseIdField, idField, isCourseStaff } from "#slices/courses/api.ts";
import { customField, titleLengthMax, urlField } from "../schema.ts";
import { operation } from "../tables.ts";
import { customColumn, findEnabledTool, isToolUrl } from "../tools/tools.ts";
import { courseFullRefusals, insertLink } from "./links.ts";

export const addToolLink = operation({
  name: "lti.addToolLink",
  summary: "Adds a link to one of the school's LTI tools to a course, as a draft.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    toolId: idField("the tool"),
    title: lineField(titleLengthMax, "What students see."),
    url: urlField("An address in the tool. Default: its launch URL.").nullable().default(null),
    custom: customField.default([]),
  }),
  output: z.object({ linkId: z.string() }),
  policy: isCourseStaff,
  refusals: courseFullRefusals,
  async handle(context) {
    const { courseId, toolId, title, url, custom } = context.input;
    const tool = await findEnabledTool(context.tx, toolId);
    if (tool === undefined)
      throw invalidField("toolId", "Your school doesn't have this tool, or has turned it off.");
    if (url !== null && !isToolUrl(tool, url))
      throw invalidField("url", `Enter an address on ${new URL(tool.launch_url).host}, or leave it empty.`);
    const id = context.newId();
    const link = { id, course_id: courseId, tool_id: toolId, title, url, custom: customColumn(custom) };
    await insertLink(context, link);
    return { linkId: id };
  },
});
