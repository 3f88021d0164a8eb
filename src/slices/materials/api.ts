/** What other slices may use from materials. Everything else in this folder is private. */

export { loadClosedSources, materialsWithFiles } from "./contents/closed-sources.ts";
export { listMaterialOutline, type OutlinedMaterial } from "./contents/material-outline.ts";
export { openMaterials, openToAllStudents } from "./contents/open-materials.ts";
export { idsInModule, placeInModule } from "./contents/portable.ts";
export { quoteStudents, writtenByStaff } from "./contents/staff-materials.ts";
export { pageOfSlide } from "./documents/page-of-slide.ts";
export { materialChanges } from "./events.ts";
export { addingRefusals } from "./material/new-material.ts";
export { PageReadingOffer, pageReadingOffer } from "./page-texts/offer.ts";
export {
  isUnusableReply,
  pageImage,
  pageRules,
  pageTextCharactersMax,
  pageTokensMax,
  readsPages,
  safePageText,
} from "./page-texts/read-page.ts";
export { addPage } from "./pages/add-page.ts";
export { readingByCourse, readingOfStudent } from "./reading/reading-of-courses.ts";
export {
  materialIdField,
  materialIdsField,
  moduleIdField,
  pageImageBytesMax,
  pageTextLengthMax,
} from "./schema.ts";
export { materialSubject } from "./subjects.ts";
