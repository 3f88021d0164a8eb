/** What the form of a question says about the answer that it wants. For English; other questions are taken as they are. */
import { searchTerms } from "#slices/search/api.ts";

const shortForms = new Map(
  Object.entries({
    wat: "what",
    wut: "what",
    wats: "whats",
    wen: "when",
    wich: "which",
    teh: "the",
    pls: "please",
    plz: "please",
    abt: "about",
    assigment: "assignment",
    asignment: "assignment",
    "r u": "are you",
    "can u": "can you",
    "thank u": "thank you",
  }),
);
const shortForm = new RegExp(`(?<!\\S)(?:${[...shortForms.keys()].join("|")})(?![^\\s,.?!])`, "g");

/** Search only corrects the course's own words. These are the ones that give a question its form. */
export function spelledOut(message: string): string {
  return message.replace(shortForm, (word) => shortForms.get(word) ?? word);
}

/** Words that say how to answer, not what about. */
const mannerWords =
  /\b(?:please|explain|huh|idk|hmm+|eli5|in (?:simple|plain|other|easier) (?:words|terms|english)|like i['’]?m (?:5|five)|actually|summari[sz]e|this (?:page|chapter|material|document)|elaborate|tell|show|give|say|another|examples?|more|details?|again|simpler|simply|still|really|exactly|understand|confused|don['’]?t|do not|get it|go on|(?:what|anything) else|(?<=\b(?:that|this|it|you) )(?:means?|works?|matter)|ok|okay|yes|hi|hello|thanks)\b/gi;

/** The stems of what a question is about. Empty for "Can you give an example?". */
export function subjectTerms(question: string): string[] {
  const keyword = /^(?:what (?:is|does) )?(for|if|in|not|or|with)(?: do)?\??$/i.exec(question)?.[1];
  return keyword ? [keyword.toLowerCase()] : [...new Set(searchTerms(question.replace(mannerWords, " ")))];
}

const asksMeaning = [
  /\bdifferences? between (.{1,40}?) and (.{1,40})$/,
  /^(.{1,40}?) (?:vs\.?|versus) (.{1,40})$/,
  /\bwhat (?:does|do) (.{1,40}?) (?:mean|do)$/,
  /\b(?:meant by|meaning of|definition of) (.{1,40})$/,
  /\b(?:what (?:exactly )?(?:is|are)|what['’]?s) (.{1,40})$/,
  /\bwhat (.{1,40}) (?:is|are|means)$/,
  /(?:^define|\bexplain|\btell me about|\bunderstand) (?!how|why)(.{1,40})$/,
  /^(\S{1,30}(?: \S{1,30})?)$/,
];

/** The one or two things whose meaning is asked for: "variable" in "What is a variable in Python?". */
export function askedNames(question: string): string[] {
  const text = question
    .toLowerCase()
    .replace(/[?.! ]{1,9}$/, "")
    .replace(/(?<!the) (?:in \S{1,30}(?: \S{1,30})?|used for|for|to me|again|exactly|please)$/, "");
  const names = asksMeaning.map((pattern) => pattern.exec(text)).find((found) => found !== null);
  return (names?.slice(1) ?? [])
    .map((name) => name.replace(/^(?:an?|the) /, ""))
    .filter((name) => name.split(" ").length <= 3 && searchTerms(name).length > 0);
}

/** Whether steps, code or an example would help. */
export function asksHow(question: string): boolean {
  return /\bhow (?:to|(?:do|can|would|should) (?:i|you|we))\b|\b(?:examples?|show|syntax|code|steps|formula)\b/i.test(
    question,
  );
}

/** Whether the answer is a number or a date. */
export function asksNumber(question: string): boolean {
  return /\bhow (?:many|much|long|far|old|big|large|hot|fast|wide)\b|\b(?:what|which) (?:year|percent|date|century)|^when (?:did|was|were)\b/i.test(
    question,
  );
}

/** Whether it refers to something that was said before. */
export function refersBack(question: string): boolean {
  return /\b(?:it|its|they|them|their|he|she|his|her|those|these)\b|\b(?:that|this|one)\b(?: \w{1,20})?\W{0,3}$/i.test(
    question,
  );
}

/** "And the Moon?" after "How far is the Sun?" means "How far is the Moon". `earlier` has the latest question last. */
export function completed(question: string, earlier: readonly string[]): string | undefined {
  const bare = (text = "") => text.replace(/[?.! ]{1,9}$/, "");
  if (
    /^(?:so |and )?(?:what(?: is|['’]?s) the difference|how (?:are they different|do they differ)|which (?:one )?(?:is better|should i use))$/i.test(
      bare(question),
    )
  ) {
    const names = [...new Set(earlier.slice(-2).flatMap(askedNames))].slice(-2);
    return names.length === 2 ? `What is the difference between ${names.join(" and ")}` : earlier.at(-1);
  }
  const other =
    /^(?:(?:and )?(?:what|how) about|and) (?!wh[aeoy]|how|then)((?:an? |the )?\S{1,30}(?: \S{1,30})?)$/i.exec(
      bare(question),
    )?.[1];
  if (other === undefined || refersBack(other) || subjectTerms(other).length === 0) return undefined;
  const start =
    /^(.{0,80}\b(?:is|are|was|were|of|what['’]?s)) (?:(?:an?|the) \S{1,30} )?(?:an? |the )?\S{1,30}$/i.exec(
      bare(earlier.at(-1)),
    )?.[1];
  return start && !/^why/i.test(start) ? `${start} ${other}` : undefined;
}

const partsMax = 3;
const nextQuestion =
  /(?:\? (?:and |also,? )?|,? and (?:also )?)(?=(?:what|how|why|when|where|which|who) \S{1,30} \S)/i;

/** The questions in a message such as "What is a tuple, and how do I sort a list?". */
export function questionsIn(message: string): string[] {
  const parts = message.split(nextQuestion);
  const isSeveral = parts.length <= partsMax && parts.every((part) => subjectTerms(part).length > 0);
  return isSeveral ? parts : [message];
}
