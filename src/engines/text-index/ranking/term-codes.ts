/** The code of a question's term in each segment, which depends on the segment's language. */
import { termCode } from "./analysis.ts";
import { entriesWith, type Segment } from "./segments.ts";
import { stemsByTerm } from "./stems.ts";

export interface TermCodes {
  readonly codeIn: (segment: Segment) => number;
  /** How many entries have the term, in any form. */
  readonly entries: number;
}

/** Returns a function that finds each of the question's `searchTerms` in the segments. */
export function termCodesFor(question: string, segments: readonly Segment[]): (term: string) => TermCodes {
  const groups = [...Map.groupBy(segments, ({ language }) => language)].map(([language, ofLanguage]) => ({
    language,
    ofLanguage,
    stems: stemsByTerm(question, language),
  }));
  return (term) => {
    const usual = termCode(term);
    const found = groups.map(({ language, ofLanguage, stems }) => {
      const stem = stems.get(term);
      const code = stem !== undefined && entriesWith(ofLanguage, termCode(stem)) > 0 ? termCode(stem) : usual;
      return { language, code, entries: entriesWith(ofLanguage, code) };
    });
    return {
      codeIn: (segment) => found.find(({ language }) => language === segment.language)?.code ?? usual,
      entries: found.reduce((sum, { entries }) => sum + entries, 0),
    };
  };
}
