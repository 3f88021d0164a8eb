import { buffer } from "node:stream/consumers";
import { setImmediate } from "node:timers/promises";
import { z } from "zod";
import { TextFile } from "#kernel/files/text-file.ts";
import { imagesFor } from "../bank/images.ts";
import { ItemFormat } from "../formats/format.ts";
import { sumOf } from "../formats/reading.ts";
import { editsBank } from "../policy.ts";
import { operation } from "../tables.ts";
import {
  choiceFields,
  chosenItems,
  exportName,
  exportRefusals,
  namedImages,
  requireRoom,
  skipRefusedField,
  writeEach,
} from "./chosen-items.ts";

const kinds = {
  moodle_xml: { ending: "xml", mediaType: "application/xml" },
  gift: { ending: "gift.txt", mediaType: "text/plain" },
  aiken: { ending: "aiken.txt", mediaType: "text/plain" },
  csv: { ending: "csv", mediaType: "text/csv" },
};

/** Not a heavy read, because Moodle XML contains the images. These formats keep Markdown, so no parser has to run. */
export const exportItems = operation({
  name: "question-bank.exportItems",
  summary:
    "Exports questions as Moodle XML, GIFT, Aiken or CSV. Check the export first to see what the format loses.",
  kind: "read",
  returns: "text",
  input: z.strictObject({
    ...choiceFields,
    format: ItemFormat.extract(["moodle_xml", "gift", "aiken", "csv"]).meta({ id: "ItemTextFormat" }),
    skipRefused: skipRefusedField,
  }),
  output: TextFile,
  policy: editsBank,
  refusals: exportRefusals,
  async prepare({ input, read, files }) {
    const writer = (await import("../formats/write-file.ts")).writers[input.format];
    const written = await writeEach(chosenItems(read, input), input.skipRefused, async (item) => {
      await setImmediate();
      const images =
        input.format === "moodle_xml" ? await read((db) => imagesFor(db, input.courseId, item.content)) : [];
      // Each text that shows an image has its own copy.
      const uses = (imageId: string) => JSON.stringify(item.content).split(imageId).length - 1;
      requireRoom(sumOf(images.map(({ imageId, file }) => uses(imageId) * file.bytes)));
      const loaded = await Array.fromAsync(images, async ({ imageId, file }) => {
        const bytes = await buffer(await files.open(file.sha256));
        return [imageId, { ...file, base64: bytes.toString("base64") }] as const;
      });
      return writer.item(item, namedImages(new Map(loaded)));
    });
    return writer.document(
      written.map(({ text }) => text),
      "",
    );
  },
  async handle({ input, db, facts }) {
    const { ending, mediaType } = kinds[input.format];
    return {
      fileName: await exportName(db, input.courseId, ending),
      mediaType: `${mediaType}; charset=utf-8`,
      text: facts,
    };
  },
});
