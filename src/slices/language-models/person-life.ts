/** A person's consent, usage and requests are deleted with them. The totals of courses and the school stay. */
import { personLifeFor } from "#kernel/declare/person-life.ts";
import type { LanguageModelsTables } from "./tables.ts";

export const languageModelsPerson = personLifeFor<LanguageModelsTables>()({
  tables: {
    language_model_servers: "nobody",
    language_model_rules: "nobody",
    language_model_tests: "nobody",
    language_model_trials: "nobody",
    language_model_files: "nobody",
    language_model_downloads: "nobody",
    language_model_consents: { key: ["person_id"], theirs: ["person_id"], shown: "Allowed language models" },
    language_model_usage: {
      key: ["id"],
      theirs: ["person_id"],
      shown: "Use of language models",
      leaveOut: ["id", "course_id", "cost"],
      isPrivate: true,
    },
    language_model_requests: {
      key: ["id"],
      theirs: ["person_id"],
      shown: { never: "Admins can export a person's data, and must not learn who sent which request." },
      // No account can read its own, and admins would notice which ones disappear.
      whenMerged: "moved",
      isPrivate: true,
    },
  },
});
