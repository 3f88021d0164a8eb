/**
 * Phrases that we do not use, each with what to write instead. Most of them are German or old-fashioned English in disguise.
 * `npm test` looks for them in what users read.
 */

export interface Phrase {
  readonly find: RegExp;
  readonly write: string;
  /** `app`: only in the app's own texts; elsewhere the word may be the name of something in the code. */
  readonly only?: "app";
}

export const phrases: readonly Phrase[] = [
  { find: /\bquer(y|ies)\b/i, write: "question", only: "app" },
  { find: /\bhand(s|ed|ing)? (it |this |them |work |something )?in\b/i, write: "submit" },
  { find: /\bmark(s|ed)?\b(?! (as|all|this|it|everything)\b)/i, write: "grade", only: "app" },
  { find: /\bjudge[sd]?\b/i, write: "grade" },
  { find: /\bnotices?\b/i, write: "notification", only: "app" },
  { find: /\bpieces? of work\b/i, write: "submission" },
  { find: /\bthose who\b/i, write: "instructors, students, people who" },
  { find: /\bwhoever\b/i, write: "anyone who, or name the person" },
  { find: /\b(some|any|every|no)body\b/i, write: "someone, anyone, everyone, no one" },
  { find: /\b(one's|oneself|one likes)\b/i, write: "your, yourself, you like" },
  { find: /\bstands? (here|there|in|under|with|at|beside|on|for)\b/i, write: "appears, is" },
  { find: /\b(is|are) there\./i, write: "what happened: 'Course created.'" },
  { find: /\bany more\b/i, write: "no longer" },
  { find: /\bat present\b/i, write: "now, currently" },
  { find: /\bat once\b/i, write: "now, immediately, at the same time" },
  { find: /\bfor ever\b/i, write: "forever" },
  { find: /\banew\b/i, write: "again" },
  { find: /\bmeanwhile\b/i, write: "since then, in the meantime" },
  { find: /\bbeforehand\b/i, write: "first, before" },
  { find: /\bbeside\b/i, write: "next to, with" },
  { find: /\bmend(s|ed|ing)?\b/i, write: "fix, repair" },
  { find: /\bshuts?\b(?! down)/i, write: "deactivate, close" },
  { find: /\b(takes?|taken|took) (it |this |them )?back\b/i, write: "withdraw, undo" },
  { find: /\bgiv(e|es|en) (it |this |them )?up\b/i, write: "cancel, stop trying" },
  { find: /\bby (itself|themselves)\b/i, write: "automatically" },
  { find: /\bin force\b/i, write: "in effect" },
  { find: /\b(does|do) not hold\b/i, write: "has expired, is not valid" },
  { find: /\bwithout a word\b/i, write: "silently" },
  { find: /\bcomes? of (it|this|them)\b/i, write: "result" },
  { find: /\be-mails?\b/i, write: "email" },
  { find: /\bdoors?\b/i, write: "transport" },
];
