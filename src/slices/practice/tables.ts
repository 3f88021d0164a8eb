/** The tables of the practice slice. Those that grow with activity have keys that start with the course. */

import { z } from "zod";
import { integer, json, real, text, textList } from "#kernel/declare/column.ts";
import { jobFor } from "#kernel/declare/job.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import { ItemContent, TermQuestion } from "#slices/question-bank/api.ts";
import type { StepOutcome, StepReason } from "./path/next-steps.ts";
import type { QuestionReason } from "./rounds/plan-round.ts";
import type { Goal, RoundKind, Rule, RuleKind, TermStatus } from "./schema.ts";
import { CardReview, ScoredResponse } from "./stored-values.ts";

export const practiceTables = declareTables({
  /** What an instructor has pinned, allowed or excluded. */
  practice_rules: table({
    columns: { course_id: text, subject_id: text, kind: text.as<RuleKind>(), rule: text.as<Rule>() },
    assistantsMay: "do anything",
    key: ["course_id", "subject_id"],
    personal: [],
  }),

  /** A material that questions and flashcards were made from. */
  practice_sources: table({
    columns: {
      course_id: text,
      material_id: text,
      /** Extracts are only shown while the material is at this revision. */
      revision: integer,
      reading_minutes: integer,
      /** A hash of all that its extracts depend on: the course's materials, and what instructors have decided. */
      edition: text.withDefault(""),
    },
    key: ["course_id", "material_id"],
    personal: [],
  }),

  /** A question or flashcard that was made from a material. */
  practice_extracts: table({
    columns: {
      course_id: text,
      material_id: text,
      /** A hash of what it asks. So its history and rules outlive a new revision, and a copy of the course. */
      id: text,
      kind: text.as<"question" | "card">(),
      /** In the material, from 0. */
      position: integer,
      /** The term of a card, or the start of a question. */
      prompt: text,
      /** The meaning of the term in Markdown. Empty for a question. */
      content: text,
      /** The question, or null for a card. Its `rivals` (the possible wrong options) refer to cards by their ids. */
      question: json(TermQuestion).orNull,
      /** The sentence that it was made from, and where that is. */
      quote: text,
      heading: text,
      place: text,
      /** The id of the card of its key term. */
      term_id: text,
      /** The topic that an instructor added it to. If empty, `heading` decides. */
      skill_id: text.withDefault(""),
      status: text.as<TermStatus>().withDefault("suggested"),
    },
    key: ["course_id", "id", "material_id"],
    personal: [],
  }),

  /** A key term as an instructor has approved or written it. It outlives the extracts. */
  practice_terms: table({
    columns: {
      course_id: text,
      id: text,
      /** An approval only holds while the material has this definition. A written one replaces the material's. */
      decision: text.as<"approved" | "written">(),
      term: text,
      definition: text,
      material_id: text,
      heading: text,
      skill_id: text,
    },
    key: ["course_id", "id"],
    personal: [],
  }),

  /** A flashcard from an AI assistant or the school's model. Nothing reads it but its review, which deletes it. */
  practice_card_drafts: table({
    columns: {
      course_id: text,
      /** The id that its term would get. */
      id: text,
      term: text,
      definition: text,
      /** The words that support it, and where they are. */
      quote: text,
      material_id: text,
      heading: text,
      place: text,
      /** What the assistant calls itself. */
      assistant: text,
    },
    key: ["course_id", "id"],
    personal: [],
  }),

  /** A student has said that something is wrong with a card or question. */
  practice_reports: table({
    columns: {
      course_id: text,
      /** The id of an extract or an item. */
      subject_id: text,
      /** So that each person counts once. Instructors never see it. */
      person_id: text,
    },
    assistantsMay: "do anything",
    key: ["course_id", "subject_id", "person_id"],
    indexes: { practice_reports_by_person: ["person_id"] },
    personal: ["person_id"],
    person: { theirs: ["person_id"], shown: "Reported flashcards and questions", inView: false },
  }),

  practice_rounds: table({
    columns: {
      course_id: text,
      id: text,
      person_id: text,
      kind: text.as<RoundKind>(),
      /** The skill that the student chose, or null. */
      skill_id: text.orNull,
      started_at: integer,
    },
    key: ["course_id", "id"],
    indexes: { practice_rounds_by_person: ["person_id", "course_id", "started_at"] },
    distributedBy: "course_id",
    personal: ["person_id"],
    person: { theirs: ["person_id"], shown: "Practice rounds", inView: false },
  }),

  /** A question of a round, with the reason why it was chosen. */
  practice_answers: table({
    columns: {
      course_id: text,
      round_id: text,
      position: integer,
      person_id: text,
      /** The id of an item or an extract. */
      question_id: text,
      /** An item has its version here. An extract has none, so its content is copied. */
      item_version: integer.orNull,
      content: json(ItemContent).orNull,
      /** Decides the variant. Students never see it. */
      seed: integer,
      /** Empty if it belongs to no skill. */
      skill_id: text,
      reason: text.as<QuestionReason>(),
      /** Null if the student didn't know. */
      response: json(ScoredResponse).orNull,
      /** From 0 to 1. Null until it's answered, like `answered_at`. */
      credit: real.orNull,
      answered_at: integer.orNull,
      duration_ms: integer,
    },
    key: ["course_id", "round_id", "position"],
    indexes: { practice_answers_by_person: ["person_id", "course_id", "answered_at"] },
    distributedBy: "course_id",
    personal: ["person_id", "response", "credit"],
    person: {
      theirs: ["person_id"],
      shown: "Practice answers",
      // They would give away the key of a question that isn't answered yet.
      leaveOut: ["content", "seed"],
      inView: false,
    },
  }),

  /** A flashcard that a person has reviewed. */
  practice_cards: table({
    columns: {
      course_id: text,
      person_id: text,
      card_id: text,
      /** The person's reviews of the card, oldest first. The card's state is calculated by replaying them. */
      reviews: json(z.array(CardReview)),
      reviewed_at: integer,
      due_at: integer,
    },
    key: ["course_id", "person_id", "card_id"],
    indexes: { practice_cards_by_person: ["person_id", "reviewed_at"] },
    distributedBy: "course_id",
    personal: ["person_id", "reviews"],
    person: { theirs: ["person_id"], shown: "Flashcard reviews", isPrivate: true },
  }),

  /** A next step that was suggested to a student on one day, why, and what they did. */
  practice_suggestions: table({
    columns: {
      course_id: text,
      person_id: text,
      /** Days since 1970, UTC. */
      day: integer,
      step_id: text,
      reason: text.as<StepReason>(),
      outcome: text.as<StepOutcome>(),
      updated_at: integer,
    },
    key: ["course_id", "person_id", "day", "step_id"],
    indexes: { practice_suggestions_by_person: ["person_id"] },
    distributedBy: "course_id",
    personal: ["person_id", "reason", "outcome"],
    person: { theirs: ["person_id"], shown: "Suggested next steps", isPrivate: true },
  }),

  /** An exam that a student is preparing for. The plan itself follows from what is left to do, on every read. */
  practice_exams: table({
    columns: {
      course_id: text,
      person_id: text,
      /** The start of the exam's day where the student is, in milliseconds UTC. */
      exam_at: integer,
      /** The modules that the exam covers. An empty id means the contents that are in no module. */
      module_ids: textList,
    },
    key: ["course_id", "person_id"],
    indexes: { practice_exams_by_person: ["person_id"] },
    personal: ["person_id", "exam_at", "module_ids"],
    person: { theirs: ["person_id"], shown: "Exams to prepare for", isPrivate: true },
  }),

  /** What a person said in the onboarding. Someone who skipped it has an empty row. */
  learner_profiles: table({
    columns: {
      person_id: text,
      goal: text.as<Goal>().orNull,
      interests: textList,
      minutes_per_week: integer.orNull,
    },
    key: ["person_id"],
    personal: ["person_id", "goal", "interests", "minutes_per_week"],
    person: { theirs: ["person_id"], shown: "Learning goals and interests", isPrivate: true },
  }),
});

export type PracticeTables = RowsOf<typeof practiceTables>;
export type PracticeRulesTable = PracticeTables["practice_rules"];
export type PracticeSourcesTable = PracticeTables["practice_sources"];
export type PracticeExtractsTable = PracticeTables["practice_extracts"];
export type PracticeTermsTable = PracticeTables["practice_terms"];
export type PracticeRoundsTable = PracticeTables["practice_rounds"];
export type PracticeAnswersTable = PracticeTables["practice_answers"];
export type PracticeCardsTable = PracticeTables["practice_cards"];

/** Declares an operation with these tables. */
export const operation = operationFor<PracticeTables>();
/** Declares a job with these tables. */
export const job = jobFor<PracticeTables>();
