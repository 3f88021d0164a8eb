import { z } from "zod";
import { gradesOfRemoval } from "#slices/activities/api.ts";
import { isStaffOfPackage } from "../policy.ts";
import { packageIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { dropPackage } from "./packages.ts";

/** To add a package, import it with `course-import.uploadCourseImport`. */
export const deleteScormPackage = operation({
  name: "scorm.deleteScormPackage",
  summary: "Deletes a SCORM package that no student has started.",
  kind: "command",
  input: z.strictObject({ packageId: packageIdField }),
  output: z.object({}),
  policy: isStaffOfPackage,
  refusals: { package_has_attempts: "failed_precondition" },
  changesGrades: gradesOfRemoval,
  async handle(context) {
    await dropPackage(context, context.found.row);

    return {};
  },
});
