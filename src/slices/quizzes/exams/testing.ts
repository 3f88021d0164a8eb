/** What Safe Exam Browser does with a settings file, for tests. */
import { hash } from "node:crypto";
import { configKeyOf } from "./exam-browser.ts";

/** Downloads the file behind a `seb://` link. */
export async function openExamLink(link: string) {
  const file = await (await fetch(link.replace(/^seb/, "http"))).text();
  const config = Object.fromEntries(
    file
      .matchAll(/<key>(\w+)<\/key><(\w+)\/?>([^<\n]*)/g)
      .map(([, name = "", type = "", text = ""]) => [
        name,
        type === "string" ? text : JSON.parse(text || type),
      ]),
  );
  return {
    startUrl: String(config.startURL),
    quitUrl: String(config.quitURL),
    hashOf: (url: string) => hash("sha256", url + configKeyOf(config)),
  };
}
