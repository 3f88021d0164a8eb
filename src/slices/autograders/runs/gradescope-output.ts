/** The texts that an autograder writes. Students' code can write them too, and they are read in the server's own process. */
import { runInNewContext } from "node:vm";
import { withoutColors } from "#base/terminal-codes.ts";
import { shortened, type TestOutput } from "../stored-values.ts";

/** For all HTML of one run. A few kilobytes of nested tags can otherwise block the server. */
const convertMsMax = 250;

/** Reads the outputs of one run. HTML is never shown as such: it becomes Markdown, or else plain text. */
export function outputReader() {
  let leftMs = convertMsMax;

  async function markdownOf(html: string): Promise<string | null> {
    if (leftMs <= 0) return null;
    const { htmlToMarkdown } = await import("#engines/crawler/markdown.ts");
    const began = performance.now();
    try {
      // Only a script can be given a time limit.
      return runInNewContext(
        "htmlToMarkdown(html)",
        { htmlToMarkdown, html },
        { timeout: Math.ceil(leftMs) },
      );
    } catch {
      // It took too long, or it's nested too deeply.
      return null;
    } finally {
      leftMs -= performance.now() - began;
    }
  }

  return async (whole: string, format: string, lengthMax: number): Promise<TestOutput> => {
    const text = shortened(withoutColors(whole), lengthMax);
    if (!["html", "simple_format"].includes(format)) return { text, isMarkdown: format === "md" };
    const markdown = await markdownOf(format === "html" ? text : text.replaceAll("\n", "<br>"));
    return markdown === null
      ? { text: text.replace(/<\/?[a-z][^<>]*>/gi, " "), isMarkdown: false }
      : { text: shortened(markdown, 2 * lengthMax), isMarkdown: true };
  };
}
