/** The tables of the practice slice. Those that grow with activity have keys that start with the course. */
import { jobFor } from "#kernel/declare/job.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import type { TableFacts } from "#kernel/declare/slice.ts";
import type { StepOutcome, StepReason } from "./path/next-steps.ts";
import type { QuestionReason } from "./rounds/plan-round.ts";
import type { Goal, RoundKind, Rule, RuleKind, TermStatus } from "./schema.ts";

/** What an instructor has pinned, allowed or excluded. */
export interface PracticeRulesTable {
  course_id: string;
  subject_id: string;
  kind: RuleKind;
  rule: Rule;
}

/** A material that questions and flashcards were made from. */
export interface PracticeSourcesTable {
  course_id: string;
  material_id: string;
  /** Extracts are only shown while the material is at this revision. */
  revision: number;
  reading_minutes: number;
  /** A hash of all that its extracts depend on: the course's materials, and what instructors have decided. */
  edition: string;
}

/** A question or flashcard that was made from a material. */
export interface PracticeExtractsTable {
  course_id: string;
  material_id: string;
  /** A hash of what it asks. So its history and rules outlive a new revision, and a copy of the course. */
  id: string;
  kind: "question" | "card";
  /** The id of the card of its key term. Empty in rows from before the study guide, which are never shown. */
  term_id: string;
  status: TermStatus;
  /** The topic that an instructor added it to. If empty, `heading` decides. */
  skill_id: string;
  /** In the material, from 0. */
  position: number;
  /** The term of a card, or the start of a question. */
  prompt: string;
  /** The meaning of the term in Markdown, or a `TermQuestion` as JSON, whose rivals are ids of cards. */
  content: string;
  /** The sentence that it was made from, and where that is. */
  quote: string;
  heading: string;
  place: string;
}

/** A key term as an instructor has approved or written it. It outlives the extracts. */
export interface PracticeTermsTable
  extends Pick<PracticeExtractsTable, "course_id" | "id" | "material_id" | "heading" | "skill_id"> {
  /** An approval only holds while the material has this definition. A written one replaces the material's. */
  decision: "approved" | "written";
  term: string;
  definition: string;
}

/** A student has said that something is wrong with a card or question. */
export interface PracticeReportsTable {
  course_id: string;
  /** Of an extract or an item. */
  subject_id: string;
  /** So that each person counts once. Instructors never see it. */
  person_id: string;
}

export interface PracticeRoundsTable {
  course_id: string;
  id: string;
  person_id: string;
  kind: RoundKind;
  /** The skill that the student chose, or null. */
  skill_id: string | null;
  started_at: number;
}

/** A question of a round, with the reason why it was chosen. */
export interface PracticeAnswersTable {
  course_id: string;
  round_id: string;
  position: number;
  person_id: string;
  /** Of an item or an extract. */
  question_id: string;
  /** An item has its version here. An extract has none, so its content is copied. */
  item_version: number | null;
  content: string | null;
  /** Decides the variant. Students never see it. */
  seed: number;
  /** Empty if it belongs to no skill. */
  skill_id: string;
  reason: QuestionReason;
  /** JSON: an `ItemResponse`. Null if the student didn't know. */
  response: string | null;
  /** From 0 to 1. Null until it's answered, like `answered_at`. */
  credit: number | null;
  answered_at: number | null;
  duration_ms: number;
}

/** A flashcard that a person has reviewed. */
export interface PracticeCardsTable {
  course_id: string;
  person_id: string;
  card_id: string;
  /** JSON: a list of `CardReview`, oldest first. The card's state is a fold over it. */
  reviews: string;
  reviewed_at: number;
  due_at: number;
}

/** A next step that was suggested to a student on one day, why, and what they did. */
export interface PracticeSuggestionsTable {
  course_id: string;
  person_id: string;
  /** Days since 1970, UTC. */
  day: number;
  step_id: string;
  reason: StepReason;
  outcome: StepOutcome;
  updated_at: number;
}

/** What a person said in the onboarding. Someone who skipped it has an empty row. */
export interface LearnerProfilesTable {
  person_id: string;
  goal: Goal | null;
  /** JSON: a list of texts. */
  interests: string;
  minutes_per_week: number | null;
}

export interface PracticeTables {
  practice_rules: PracticeRulesTable;
  practice_sources: PracticeSourcesTable;
  practice_extracts: PracticeExtractsTable;
  practice_terms: PracticeTermsTable;
  practice_reports: PracticeReportsTable;
  practice_rounds: PracticeRoundsTable;
  practice_answers: PracticeAnswersTable;
  practice_cards: PracticeCardsTable;
  practice_suggestions: PracticeSuggestionsTable;
  learner_profiles: LearnerProfilesTable;
}

/** All tables, with the columns that contain personal data. */
export const practiceTables: Readonly<Record<keyof PracticeTables, TableFacts>> = {
  practice_rules: { personal: [] },
  practice_sources: { personal: [] },
  practice_extracts: { personal: [] },
  practice_terms: { personal: [] },
  practice_reports: { personal: ["person_id"] },
  practice_rounds: { personal: ["person_id"], distributedBy: "course_id" },
  practice_answers: { personal: ["person_id", "response", "credit"], distributedBy: "course_id" },
  practice_cards: { personal: ["person_id", "reviews"], distributedBy: "course_id" },
  practice_suggestions: { personal: ["person_id", "reason", "outcome"], distributedBy: "course_id" },
  learner_profiles: { personal: ["person_id", "goal", "interests", "minutes_per_week"] },
};

/** Declares an operation with these tables. */
export const operation = operationFor<PracticeTables>();
/** Declares a job with these tables. */
export const job = jobFor<PracticeTables>();
