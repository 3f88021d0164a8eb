/** What other slices may use to take drafts from AI assistants. */
export {
  authorOf,
  citedPassages,
  passageIdsField,
  passageRefusals,
  requireOwnAddresses,
} from "./cited-passages.ts";

export { readableMaterials } from "./readable.ts";
