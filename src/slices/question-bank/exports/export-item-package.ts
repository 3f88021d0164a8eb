import { z } from "zod";
import { Archive, textEntry } from "#kernel/files/archive.ts";
import { imagesFor } from "../bank/images.ts";
import { ItemFormat } from "../formats/format.ts";
import { editsBank } from "../policy.ts";
import { operation } from "../tables.ts";
import {
  choiceFields,
  chosenItems,
  exportName,
  exportRefusals,
  namedImages,
  skipRefusedField,
  writeEach,
} from "./chosen-items.ts";

/** An IMS content package with the questions and their images. */
export const exportItemPackage = operation({
  name: "question-bank.exportItemPackage",
  summary:
    "Exports questions as a ZIP package of QTI 1.2 for Canvas, QTI 2.2 or QTI 3. Check the export first to see what the format loses.",
  kind: "read",
  cost: "heavy",
  returns: "archive",
  input: z.strictObject({
    ...choiceFields,
    format: ItemFormat.extract(["qti_1", "qti_2", "qti_3"]).meta({ id: "ItemPackageFormat" }),
    skipRefused: skipRefusedField,
  }),
  output: Archive,
  policy: editsBank,
  refusals: exportRefusals,
  async handle({ input, db }) {
    const { courseId, format } = input;
    const fileName = await exportName(db, courseId, `${format.replace("_", "")}.zip`);
    const items = await Array.fromAsync(chosenItems((work) => work(db), input));
    const images = namedImages(
      new Map((await imagesFor(db, courseId, items)).map(({ imageId, file }) => [imageId, file])),
    );
    const { writers, writePackage } = await import("../formats/write-file.ts");
    const written = await writeEach(items, input.skipRefused, async (item) =>
      writers[format].item(item, images),
    );
    const { documents, imagePaths } = writePackage(format, written, images);
    const modifiedAt = Math.max(...items.map(({ updatedAt }) => updatedAt));
    const stored = [...imagePaths].flatMap(([path, id]) => {
      const { sha256, bytes = 0 } = images(id);
      return sha256 === undefined ? [] : { path, bytes, sha256, text: null, modifiedAt };
    });
    return {
      fileName,
      entries: [...[...documents].map(([path, text]) => textEntry(path, text, modifiedAt)), ...stored],
    };
  },
});
