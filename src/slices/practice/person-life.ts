/** Rounds, flashcards, suggestions and the profile belong to the person. Where both accounts have one, the kept account's stays. */
import { personLifeFor } from "#kernel/declare/person-life.ts";
import type { PracticeTables } from "./tables.ts";

const theirs = ["person_id"] as const;

export const practicePerson = personLifeFor<PracticeTables>()({
  tables: {
    practice_rules: "nobody",
    practice_sources: "nobody",
    practice_extracts: "nobody",
    practice_terms: "nobody",
    practice_reports: {
      key: ["course_id", "subject_id", "person_id"],
      theirs,
      shown: "Reported flashcards and questions",
    },
    practice_rounds: { key: ["course_id", "id"], theirs, shown: "Practice rounds" },
    practice_answers: {
      key: ["course_id", "round_id", "position"],
      theirs,
      shown: "Practice answers",
      // They would give away the key of a question that isn't answered yet.
      leaveOut: ["content", "seed"],
    },
    practice_cards: {
      key: ["course_id", "person_id", "card_id"],
      theirs,
      shown: "Flashcard reviews",
      isPrivate: true,
    },
    practice_suggestions: {
      key: ["course_id", "person_id", "day", "step_id"],
      theirs,
      shown: "Suggested next steps",
      isPrivate: true,
    },
    learner_profiles: {
      key: ["person_id"],
      theirs,
      shown: "Learning goals and interests",
      isPrivate: true,
    },
  },
});
