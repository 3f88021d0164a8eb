/** What other slices may use from materials. Everything else in this folder is private. */

export { recentReading } from "./list-recent-reading.ts";
export { openMaterials } from "./open-materials.ts";
export {
  countsForStudent,
  materialsOfStudent,
  placesOfAssignments,
  readingOfCourse,
  type StudentReading,
} from "./reading-of-courses.ts";
export { Material, MaterialLock, materialIdField, revisionField } from "./schema.ts";
export { materialSubject } from "./subjects.ts";
