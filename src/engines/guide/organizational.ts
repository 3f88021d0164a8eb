/** Tells files about how a course is run from those that teach. An instructor can correct it. */

import { inAnyLanguage } from "../text-analysis/languages.ts";
import { wordsOf } from "../text-analysis/wording.ts";
import type { GuidePassage } from "./headings.ts";

const subject = new RegExp(`(?<!\\p{L})${inAnyLanguage("organization")}(?!\\p{L})`, "iu");
/**
 * How many other words of three or more letters an organizational title may have, such as the course's name. "Grading of brain
 * tumors in young children" has more, and isn't a syllabus.
 */
const otherWordsMax = 2;
/** The share of a file's headings that must be about how the course is run. A first lecture has a few such slides, and then teaches. */
const headingShareMin = 0.3;

function isAboutCourse(title: string): boolean {
  const plain = title.replaceAll(/[_-]/g, " ");
  return (
    subject.test(plain) &&
    wordsOf(plain.replace(subject, "")).filter((word) => /^\p{L}{3,}$/u.test(word)).length <= otherWordsMax
  );
}

/** By its title or first heading, or by how many of its headings are about the course. */
export function isOrganizational(title: string, passages: readonly Pick<GuidePassage, "heading">[]): boolean {
  const headings = [...new Set(passages.flatMap(({ heading }) => heading.split(" › ")))].filter(Boolean);
  const own = headings.filter(isAboutCourse).length;
  return (
    [title, headings[0] ?? ""].some((each) => each.split(/: | [-–—|] /).some(isAboutCourse)) ||
    (own > 1 && own >= headingShareMin * headings.length)
  );
}
