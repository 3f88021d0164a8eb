/** A website in the course and one in the library for the authorization matrix, and an input for each operation. */
import type { TestKernel } from "#kernel/testing.ts";
import { addSampleWebsite } from "#slices/websites/fixtures.ts";

export async function websiteInputs({ kernel, clock }: TestKernel, courseId: string) {
  const sample = { title: "Tides", text: "The Moon pulls at the sea.", now: clock.now() };
  const { websiteId, pageId, runId } = await addSampleWebsite(kernel, { ...sample, courseId, number: 1 });
  const shared = await addSampleWebsite(kernel, { ...sample, courseId: "", number: 2 });
  const url = "https://sky.example/";
  const inLibrary = {
    addWebsite: { url },
    getWebPage: { pageId: shared.pageId },
    removeWebsite: { websiteId: shared.websiteId },
  };
  return {
    inputs: {
      addWebsite: { courseId, url },
      listWebsites: { courseId },
      getWebsite: { websiteId },
      updateWebsite: { websiteId, title: "The tides" },
      removeWebsite: { websiteId },
      exportWebsite: { websiteId },
      checkWebsite: { websiteId, fromRawCopies: true },
      listWebsiteRuns: { websiteId },
      listRunVisits: { websiteId, runId, outcome: "new" },
      listWebPages: { websiteId },
      getWebPage: { pageId },
      recordWebPageReading: { pageId },
    },
    furtherRows: Object.entries(inLibrary).map(([name, input]) => ({
      operation: `websites.${name}`,
      about: "in the library",
      input,
    })),
  };
}
