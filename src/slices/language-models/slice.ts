/** Everything that belongs to the language-models slice. */

import type { Slice } from "#kernel/declare/slice.ts";
import { consentPurpose } from "#slices/consent/api.ts";
import { modelCommands } from "./api.ts";
import { getUsage } from "./calls/get-usage.ts";
import { listRequests } from "./calls/list-requests.ts";
import { trimRecords } from "./calls/trim-records.ts";
import { deleteModel } from "./files/delete-model.ts";
import { listModels } from "./files/list-models.ts";
import { pullModel } from "./files/pull-model.ts";
import { removeAdapter } from "./files/remove-adapter.ts";
import { reportDownload } from "./files/report-download.ts";
import { setAdapter } from "./files/set-adapter.ts";
import { syncFiles } from "./files/sync-files.ts";
import { migrations } from "./migrations.ts";
import { getConsent } from "./rules/get-consent.ts";
import { getCourseModel } from "./rules/get-course-model.ts";
import { getSettings } from "./rules/get-settings.ts";
import { anyModels, hostedModels, hostedPhotos } from "./rules/purposes.ts";
import { setConsent } from "./rules/set-consent.ts";
import { updateRules } from "./rules/update-rules.ts";
import { findServers } from "./servers/find-servers.ts";
import { listServerModels } from "./servers/list-server-models.ts";
import { removeServer } from "./servers/remove-server.ts";
import { setServer } from "./servers/set-server.ts";
import { testServer } from "./servers/test-server.ts";
import { languageModelsTables } from "./tables.ts";
import { getTest } from "./trials/get-test.ts";
import { keepTested } from "./trials/keep-tested.ts";
import { seeTrial } from "./trials/see.ts";
import { startTest } from "./trials/start-test.ts";
import { testJob } from "./trials/test-job.ts";

export const languageModelsSlice = {
  name: "language-models",
  grpcService: "LanguageModelsService",
  uses: ["identity", "courses", "consent"],
  summary: "The school's language model and web search, with consent and budgets.",
  operations: [
    getSettings,
    findServers,
    testServer,
    setServer,
    removeServer,
    updateRules,
    getUsage,
    listRequests,
    getCourseModel,
    getConsent,
    setConsent,
    ...modelCommands,
    getTest,
    startTest,
    listServerModels,
    listModels,
    pullModel,
    deleteModel,
    setAdapter,
    removeAdapter,
    reportDownload,
  ],
  staysOpen: [{ reason: "Consent to AI services outside the school, which applies to all courses." }],
  migrations,
  withinSections: [
    { reason: "Their own consent." },
    { reason: "Which model the course has.", only: [getCourseModel] },
  ],
  tables: languageModelsTables,
  jobs: [testJob],
  schedules: [trimRecords, keepTested],
  nodeSchedules: [syncFiles],
  contributes: [
    consentPurpose(anyModels),
    consentPurpose(hostedModels),
    consentPurpose(hostedPhotos),
    seeTrial,
  ],
} as const satisfies Slice;
