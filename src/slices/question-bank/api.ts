/** What other slices may use from items. Everything else in this folder is private. */

export { imageIdsIn } from "#shared/questions/image-ids.ts";
export { imagesByIds, imagesFor } from "./bank/images.ts";
export { itemTexts } from "./bank/item-texts.ts";
export { keyUsers, type NewVersion } from "./bank/key-users.ts";
export {
  type Confirmation,
  isConfirmed,
  type Keys,
  keyRefusals,
  keysReserved,
  loadKeys,
  requireKeys,
  staffKeys,
  usesOfItems,
} from "./bank/keys.ts";
export { keysOutsideBank } from "./bank/keys-to-review.ts";
export { currentItems, excerptsInBank, itemsInPool, itemVersions, listedItems } from "./bank/look-ups.ts";
export { itemsInPools, type PoolItems, poolHasAny } from "./bank/pools.ts";
export { excerptOf } from "./bank/rows.ts";
export { fitTogether, leadingItems } from "./bank/total-size.ts";
export { itemsChanged } from "./events.ts";
export { escapeMarkdown } from "./formats/markup/markdown.ts";
export { type GuideReview, guideReviews, loadGuideReview } from "./generation/guide-reviews.ts";
export { contentOf as contentOfQuestion } from "./generation/writing/content-of.ts";
export type { CourseTerm } from "./generation/writing/facts.ts";
export { questionsFromText } from "./generation/writing/from-text.ts";
export { visibleText } from "./generation/writing/model-text.ts";
export { gapMark, optionsOf } from "./generation/writing/question.ts";
export { TermQuestion, termAsker, withOptions } from "./generation/writing/term-questions.ts";
export { importsIntoPools } from "./imports/pending-questions.ts";
export { answerLanguageField, ItemResponse, ItemScore, ItemSolution, ShownItem } from "./item/answering.ts";
export { ItemContent, type ItemContentInput, ItemType, isGradedByHand } from "./item/content.ts";
export { fitsCorrectedKey, isReworded, withCorrectedKey } from "./item/corrected-key.ts";
export { calculate } from "./item/formula.ts";
export { resultField } from "./item/match-result.ts";
export {
  askAgain,
  hasMath,
  matchResultInPool,
  scoreInPool,
  scoreWithoutMath,
  unclearRefusals,
  undecidedScore,
} from "./item/math-pool.ts";
export { criteriaOf } from "./item/part-ids.ts";
export { isBlank, responseProblem } from "./item/response.ts";
export { lacksKey } from "./item/score.ts";
export { show } from "./item/show.ts";
export { chanceOf, type Variant, variantOf } from "./item/variant.ts";
export { optionWarnings } from "./item/warnings.ts";
export { ItemImage, ItemPool, itemIdField, type ListedItem, type StoredItem } from "./schema.ts";
