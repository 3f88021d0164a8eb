import { z } from "zod";
import { cleanLine } from "#base/folding.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import { categoryIdField, gradesOfSettings, saveCategory } from "#slices/activities/api.ts";
import { versionField } from "#slices/courses/api.ts";
import { isStaffOfPackage, packageRows } from "../policy.ts";
import { descriptionLengthMax, packageIdField, pointsMaxField } from "../schema.ts";
import { operation } from "../tables.ts";

/** Missing fields stay as they are. Grades follow a change of the points. */
export const updateScormPackage = operation({
  name: "scorm.updateScormPackage",
  summary: "Renames or publishes a SCORM package, or changes what it's worth.",
  kind: "command",
  input: z.strictObject({
    packageId: packageIdField,
    version: versionField("the package"),
    title: lineField(200, "The title of the package.").optional(),
    description: z.string().max(descriptionLengthMax).optional().meta({ description: "In Markdown." }),
    pointsMax: pointsMaxField.optional(),
    isGraded: z.boolean().optional().meta({
      description:
        "Whether its points count in the gradebook, although students can set their own score. Default: yes, if you set `pointsMax`.",
    }),
    categoryId: categoryIdField,
    published: z.boolean().optional().meta({ description: "Whether students can open it." }),
  }),
  output: z.object({ version: z.int() }),
  policy: isStaffOfPackage,
  changesGrades: gradesOfSettings,
  async handle(context) {
    const { input, tx } = context;
    const { row } = context.found;
    await packageRows.requireVersion(tx, row, input.version);
    const isPublished = input.published ?? row.published;
    const counts = input.isGraded ?? (input.pointsMax === undefined ? null : true);
    const hundredths =
      input.pointsMax === undefined ? row.points_max_hundredths : Math.round(input.pointsMax * 100);
    await saveCategory(context, row, input.categoryId);
    const { version } = await packageRows.update(context, row, {
      title: cleanLine(input.title ?? row.title),
      description: input.description ?? row.description,
      points_max_hundredths: hundredths,
      graded: hundredths > 0,
      ...(counts !== null && { in_total: counts }),
      published: isPublished,
    });

    return { version };
  },
});
