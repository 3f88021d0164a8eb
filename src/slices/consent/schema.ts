/** The API's types for consent, disclosures, corrections and retention, and all limits. */

import { z } from "zod";
import { dayMs } from "#base/time-units.ts";
import { personField } from "#kernel/access/person-field.ts";

/** Guardians per minor. */
export const guardiansMax = 4;
/** The people in one call of `logDisclosures`. Each is a row, and a transaction has at most 512. */
export const disclosedAtOnceMax = 200;
/** Requests per person that wait for the school. */
export const openCorrectionsMax = 10;
/** A month, as in Article 12(3) of the GDPR. FERPA says "a reasonable time". */
export const correctionDueMs = 30 * dayMs;
/** A preview stops counting here. */
export const previewCountMax = 10_000;
/** How long a shorter retention period waits, so that an admin can undo it. */
export const retentionGraceMs = dayMs;

export const personIdField = personField("the person");
export const personOrSelfField = personIdField
  .optional()
  .meta({ description: "The id of the person. For their guardians and admins. Default: you." });
export const timeField = z.int().meta({ description: "Milliseconds UTC." });

/** Some sentences of plain text. */
export function paragraphField(description: string) {
  return z.string().trim().min(1, "Can't be blank.").max(2_000).meta({ description });
}

export const PurposeName = z
  .enum([
    "language_models",
    "hosted_models",
    "hosted_photos",
    "tutor_records",
    "personalization",
    "research",
    "directory",
  ])
  .meta({
    id: "ConsentPurpose",
    description:
      "What the data is used for. `hosted_models` includes web search, and needs `language_models`.",
  });
export type PurposeName = z.output<typeof PurposeName>;

export const Capacity = z.enum(["self", "guardian", "admin"]).meta({
  id: "ConsentCapacity",
  description: "In which capacity someone acts on a person's data.",
});
export type Capacity = z.output<typeof Capacity>;

export const ChoiceSource = z.enum([...Capacity.options, "merge"]).meta({
  id: "ConsentSource",
  description: "Who chose. `admin`: recorded from a signed form. `merge`: a refusal from a merged account.",
});
export type ChoiceSource = z.output<typeof ChoiceSource>;

export const ConsentBasis = z.enum(["choice", "default", "needs_guardian"]).meta({
  id: "ConsentBasis",
  description: "What decides: someone's choice, the school's default, or that no guardian has agreed.",
});
export type ConsentBasis = z.output<typeof ConsentBasis>;

export const DisclosureKind = z
  .enum([
    "tutor_model",
    "web_search",
    "grading_model",
    "tool",
    "tool_without_name",
    "platform",
    "webhook",
    "event_stream",
    "research_export",
    "feature_export",
    "training_set",
    "data_export",
    "observer",
    "manual",
    "photo_model",
    "tutor_records",
  ])
  .meta({
    id: "DisclosureKind",
    description: "How the records were shared. Except for `manual`, this also says which records, and why.",
  });
export type DisclosureKind = z.output<typeof DisclosureKind>;

/** The exceptions of 34 CFR 99.31(a) that schools use most, and consent (99.30). */
export const LegalBasis = z
  .enum([
    "consent",
    "directory",
    "transfer",
    "financial_aid",
    "authority",
    "legal_order",
    "emergency",
    "other",
  ])
  .meta({ id: "DisclosureBasis", description: "What allows the school to share the records." });
export type LegalBasis = z.output<typeof LegalBasis>;

export const CorrectionState = z.enum(["open", "corrected", "declined", "hearing", "upheld"]).meta({
  id: "CorrectionState",
  description:
    "`open` and `hearing` wait for the school. `upheld`: the record stays as it is after a hearing.",
});
export type CorrectionState = z.output<typeof CorrectionState>;

/** The states in which the school has to answer. */
export const waitingStates: readonly CorrectionState[] = ["open", "hearing"];
