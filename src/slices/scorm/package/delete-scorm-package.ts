import { z } from "zod";
import { gradesOfRemoval, trashActivity } from "#slices/activities/api.ts";
import { isStaffOfPackage } from "../policy.ts";
import { packageIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { requireUnstarted } from "./packages.ts";

/** To add a package, import it with `course-import.uploadCourseImport`. */
export const deleteScormPackage = operation({
  name: "scorm.deleteScormPackage",
  summary: "Moves a SCORM package that no student has started to the trash.",
  replacedBy: "activities.deleteActivity",
  kind: "command",
  input: z.strictObject({ packageId: packageIdField }),
  output: z.object({}),
  policy: isStaffOfPackage,
  refusals: { package_has_attempts: "failed_precondition" },
  changesGrades: gradesOfRemoval,
  async handle(context) {
    await requireUnstarted(context.tx, context.found.row);
    await trashActivity(context, context.found.row);
    return {};
  },
});
