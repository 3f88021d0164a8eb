/** Starts Tesseract for the language that this process was started with. Its data is installed, so it needs no network. */
import { readFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { gunzipSync } from "node:zlib";
import type Tesseract from "tesseract.js";
import { isLanguage, type Language } from "#shared/languages.ts";

/** Each model is the package `@tesseract.js-data/NAME`. Those for the Latin alphabet read English too. */
const models: Readonly<Record<Language, { readonly name: string; readonly isLatin: boolean }>> = {
  en: { name: "eng", isLatin: true },
  es: { name: "spa", isLatin: true },
  de: { name: "deu", isLatin: true },
  fr: { name: "fra", isLatin: true },
  ar: { name: "ara", isLatin: false },
};

export async function startWorker(): Promise<Tesseract.Worker> {
  const { createWorker, OEM, PSM } = (await import("tesseract.js")).default;
  const language = process.env.OCR_LANGUAGE;
  const { name, isLatin } = models[isLanguage(language) ? language : "en"];
  const worker = await createWorker(name, OEM.LSTM_ONLY, {
    langPath: folderOf(name),
    cacheMethod: "none",
    // The failed call rejects too. Without a handler, the library would end the process.
    errorHandler() {},
  });
  if (!isLatin) {
    // For names, code and English pages. The library only loads models from one folder, so we hand it the second one.
    const english = gunzipSync(await readFile(join(folderOf("eng"), "eng.traineddata.gz")));
    await worker.FS("writeFile", ["eng.traineddata", english]);
    // Given language names, the library would look for both models in that one folder again. Given an object, it passes `data` to
    // Tesseract as the names.
    await worker.reinitialize([{ code: "both", data: `${name}+eng` }]);
  }
  await worker.setParameters({ tessedit_pageseg_mode: PSM.AUTO });
  return worker;
}

function folderOf(model: string): string {
  return join(dirname(fileURLToPath(import.meta.resolve(`@tesseract.js-data/${model}`))), "4.0.0_best_int");
}
