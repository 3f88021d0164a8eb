/** If the school has a converter, each PowerPoint file gets a PDF. The tutor and search show its pages. */
import type { Kysely } from "kysely";
import { z } from "zod";
import { minuteMs } from "#base/time-units.ts";
import { UnreadableFile } from "#engines/documents/port.ts";
import { selfContained } from "#engines/documents/slide-converter.ts";
import { lanes } from "#kernel/declare/job.ts";
import { storeBytes } from "#kernel/files/store-bytes.ts";
import { job, type MaterialsTables, schedule } from "../tables.ts";

type Db = Kysely<MaterialsTables>;
type Converted = Omit<MaterialsTables["material_slides"], "sha256">;

const Input = z.object({ sha256: z.string() });
const atOnceMax = 50;
const holderOf = (sha256: string) => `materials:slides:${sha256}`;

/** Requests the missing PDFs, also of files from before the school had a converter, and deletes those without a file. */
export const keepSlides = schedule({
  name: "materials.keepSlides",
  everyMs: minuteMs,
  async run({ read, write, services }) {
    const missing = services.documents.convertSlides === null ? [] : await read(withoutPdf);
    const unwanted = await read(withoutDocument);
    if (missing.length + unwanted.length === 0) return false;
    await write(async ({ tx, enqueue, blobs }) => {
      for (const file of missing) {
        const added = await tx
          .insertInto("material_slides")
          .values({ sha256: file.sha256, pdf_sha256: "", pdf_bytes: 0, numbers: [] })
          .onConflict((conflict) => conflict.doNothing())
          .returning("sha256")
          .execute();
        if (added.length > 0) await enqueue(convertSlides, file);
      }
      for (const { sha256, pdf_sha256: pdf } of unwanted) {
        await tx.deleteFrom("material_slides").where("sha256", "=", sha256).execute();
        if (pdf !== "") await blobs.release(pdf, holderOf(sha256));
      }
    });
    return missing.length === atOnceMax || unwanted.length === atOnceMax;
  },
});

/** If it fails, the slides are still shown as their text and images. */
export const convertSlides = job<z.output<typeof Input>, Partial<Converted>>({
  name: "materials.convertSlides",
  title: "Make pictures of slides",
  lane: lanes.documents,
  where: "anyNode",
  inputSchema: Input,
  async run({ input: { sha256 }, services, signal }) {
    const { documents, blobs } = services;
    if (documents.convertSlides === null) return {};
    try {
      const path = await blobs.localPath(sha256);
      // Hidden slides are in neither the HTML nor the PDF.
      const { html } = await documents.readDocument(path, "pptx", signal);
      const numbers = Array.from(html.matchAll(/<h2>(\d+)\./g), ([, number]) => Number(number));
      const pdf = await storeBytes(
        services,
        "system:materials",
        await documents.convertSlides(await selfContained(documents, path, signal), signal),
      );
      const { pages } = await documents.inspectPdf(await blobs.localPath(pdf.sha256), "system:materials");
      return pages === numbers.length ? { pdf_sha256: pdf.sha256, pdf_bytes: pdf.bytes, numbers } : {};
    } catch (error) {
      if (!(error instanceof UnreadableFile) || signal.aborted) throw error;
      return {};
    }
  },
  async finish({ tx, blobs, input: { sha256 }, result }) {
    const { pdf_sha256: pdf, pdf_bytes: bytes = 0 } = result;
    if (pdf === undefined) return;
    const { numUpdatedRows } = await tx
      .updateTable("material_slides")
      .set(result)
      .where("sha256", "=", sha256)
      .where("pdf_sha256", "=", "")
      .executeTakeFirstOrThrow();
    if (numUpdatedRows > 0) await blobs.hold({ sha256: pdf, bytes }, holderOf(sha256));
  },
});

/** The PDF of a presentation for the API, or null if it has none. */
export async function slidesOf(db: Db, { sha256, title }: Readonly<Record<"sha256" | "title", string>>) {
  const row = await db
    .selectFrom("material_slides")
    .selectAll()
    .where("sha256", "=", sha256)
    .executeTakeFirst();
  if (!row?.pdf_sha256) return null;
  const pdf = {
    fileName: `${title}.pdf`,
    mediaType: "application/pdf",
    bytes: row.pdf_bytes,
    sha256: row.pdf_sha256,
  };
  return { pdf, numbers: [...row.numbers] };
}

function withoutPdf(db: Db) {
  return db
    .selectFrom("material_documents")
    .leftJoin("material_slides", "material_slides.sha256", "material_documents.sha256")
    .select("material_documents.sha256 as sha256")
    .where("format", "=", "pptx")
    .where("state", "=", "ready")
    .where("material_slides.sha256", "is", null)
    .limit(atOnceMax)
    .execute();
}

function withoutDocument(db: Db) {
  return db
    .selectFrom("material_slides")
    .leftJoin("material_documents", "material_documents.sha256", "material_slides.sha256")
    .select(["material_slides.sha256 as sha256", "pdf_sha256"])
    .where("material_documents.sha256", "is", null)
    .limit(atOnceMax)
    .execute();
}
