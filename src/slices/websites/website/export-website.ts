import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { Archive, textEntry } from "#kernel/files/archive.ts";
import { pageHeads, shownPage } from "../pages/pages.ts";
import { inspectsWebsite } from "../policy.ts";
import { websiteIdField } from "../schema.ts";
import { operation } from "../tables.ts";

/** `pages.json` has the address, content type and metadata of each file. */
export const exportWebsite = operation({
  name: "websites.exportWebsite",
  summary: "Downloads the raw copies of a website's pages with their metadata, as a ZIP archive.",
  kind: "read",
  returns: "archive",
  input: z.strictObject({ websiteId: websiteIdField }),
  output: Archive,
  policy: inspectsWebsite,
  async handle({ db, now, found: { website } }) {
    const rows = await pageHeads(db).where("website_id", "=", website.id).orderBy("id").execute();
    const files = rows.map((row, at) => ({ row, file: `raw/${at + 1}-${row.file_name}` }));
    const index = files.map(({ row, file }) => {
      const { pageId: _page, websiteId: _website, path: _path, ...metadata } = shownPage(row);
      return {
        file,
        contentType: row.media_type,
        sha256: row.sha256,
        isIndexed: row.edition !== "",
        ...metadata,
      };
    });
    return {
      fileName: `${new URL(website.url).hostname}.zip`,
      entries: [
        textEntry("pages.json", JSON.stringify(index, null, 2), exactTime(now)),
        ...files.map(({ row: { bytes, sha256, fetched_at }, file }) => ({
          path: file,
          bytes,
          sha256,
          text: null,
          modifiedAt: fetched_at,
        })),
      ],
    };
  },
});
