/** What other slices may use from materials. Everything else in this folder is private. */

export { openMaterials, openToAllStudents } from "./contents/open-materials.ts";
export { recentReading } from "./reading/list-recent-reading.ts";
export {
  countsForStudent,
  materialsOfStudent,
  placesOfAssignments,
  readingOfCourse,
  type StudentReading,
} from "./reading/reading-of-courses.ts";
export { Material, MaterialLock, materialIdField, revisionField } from "./schema.ts";
export { materialSubject } from "./subjects.ts";
