/** Everything that belongs to the websites slice. */
import type { Slice } from "#kernel/declare/slice.ts";
import { websiteContributions, websiteThings } from "./contributions.ts";
import { websitesLife } from "./course-life.ts";
import { migrations } from "./migrations.ts";
import { getWebPage } from "./pages/get-web-page.ts";
import { listWebPages } from "./pages/list-web-pages.ts";
import { recordWebPageReading } from "./pages/record-web-page-reading.ts";
import { checkWebsite } from "./runs/check-website.ts";
import { crawl } from "./runs/crawl.ts";
import { listRunVisits } from "./runs/list-run-visits.ts";
import { listWebsiteRuns } from "./runs/list-website-runs.ts";
import { startDueRuns } from "./runs/start-due-runs.ts";
import { websitesTables } from "./tables.ts";
import { addWebsite } from "./website/add-website.ts";
import { exportWebsite } from "./website/export-website.ts";
import { getWebsite } from "./website/get-website.ts";
import { listWebsites } from "./website/list-websites.ts";
import { deleteWebsite, removeWebsite } from "./website/remove-website.ts";
import { updateWebsite } from "./website/update-website.ts";

export const websitesSlice = {
  name: "websites",
  grpcService: "WebsitesService",
  uses: ["courses"],
  audience: "none",
  summary: "Websites as sources for search, the tutor and recommendations, and the runs that fetch them.",
  operations: [
    addWebsite,
    listWebsites,
    getWebsite,
    updateWebsite,
    removeWebsite,
    exportWebsite,
    checkWebsite,
    listWebsiteRuns,
    listRunVisits,
    listWebPages,
    getWebPage,
    recordWebPageReading,
  ],
  staysOpen: [{ reason: "The school's library, for students who also teach." }],
  migrations,
  withinSections: [
    {
      reason: "Websites, without work from students.",
      only: [
        addWebsite,
        listWebsites,
        getWebsite,
        listWebPages,
        updateWebsite,
        removeWebsite,
        checkWebsite,
        exportWebsite,
        listWebsiteRuns,
        listRunVisits,
        getWebPage,
        recordWebPageReading,
      ],
    },
  ],
  tables: websitesTables,
  things: websiteThings,
  jobs: [crawl, deleteWebsite],
  schedules: [startDueRuns],
  course: websitesLife,
  contributes: websiteContributions,
} as const satisfies Slice;
