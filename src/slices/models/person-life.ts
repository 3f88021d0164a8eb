/** A person's consent, usage and requests are deleted with them. The totals of courses and the school stay. */
import { personLifeFor } from "#kernel/declare/person-life.ts";
import type { ModelsTables } from "./tables.ts";

export const modelsPerson = personLifeFor<ModelsTables>()({
  tables: {
    model_servers: "nobody",
    model_rules: "nobody",
    model_tests: "nobody",
    model_trials: "nobody",
    model_files: "nobody",
    model_downloads: "nobody",
    model_consents: { key: ["person_id"], theirs: ["person_id"], shown: "Allowed language models" },
    model_usage: {
      key: ["id"],
      theirs: ["person_id"],
      shown: "Use of language models",
      leaveOut: ["id", "course_id", "cost"],
      isPrivate: true,
    },
    model_requests: {
      key: ["id"],
      theirs: ["person_id"],
      shown: { never: "Admins can export a person's data, and must not learn who sent which request." },
      // No account can read its own, and admins would notice which ones disappear.
      whenMerged: "moved",
      isPrivate: true,
    },
  },
});
