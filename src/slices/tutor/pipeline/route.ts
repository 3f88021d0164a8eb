/**
 * Finds the messages that aren't about the subject, before anything is searched. Single words prove nothing: courses
 * compute grades and have deadlines as a subject. So the patterns look for students who speak of themselves.
 */
import { foldText } from "#base/folding.ts";
import { spelledOut } from "./question.ts";

export type SchoolTopic =
  | "due"
  | "grade"
  | "submitted"
  | "instructor"
  | "schedule"
  | "exception"
  | "submitting"
  | "grading"
  | "exam";
export type SmallTalk =
  | "greeting"
  | "thanks"
  | "overview"
  | "unhelpful"
  | "doubt"
  | "privacy"
  | "account"
  | "practice"
  | "lost";
export type Route = SchoolTopic | SmallTalk | "subject";

const anyOf = (...patterns: readonly string[]) => new RegExp(`\\b(?:${patterns.join("|")})\\b`);
const only = (...patterns: readonly string[]) => new RegExp(`^(?:(?:${patterns.join("|")})(?: |$)){1,6}$`);
const someWords = (most: number) => `(?:\\S{1,30} ){0,${most}}`;

const very =
  "(?:(?:so|very|just|too|super|feel|feeling|getting|always|such|a|bit|like|kind of|\\w{2,12}ly) ){0,3}";
const iAm = `(?:im|i am|i feel|i felt|ive been|i have been|i get|makes me|making me|^feeling) ${very}`;
const work =
  "(?:assignments?|homework|hw|essay|report|project|labs?|quiz|exams?|midterm|submission|problem set|work)";
const staff = "(?:instructors?|teachers?|professors?|prof|lecturer|ta|teaching assistant)";
const thisCourse = "(?:this|the|our|my) (?:course|class)";

/** A student who writes these is building something, even if it's about grades or dates. */
const building = anyOf(
  "elif|if else|variables?|functions?|loops?|arrays?|dictionary|list of|a list|code|program|script|spreadsheet|algorithm|sql|print|sort|store|calculator",
);

const schoolTopics: readonly (readonly [SchoolTopic, RegExp])[] = [
  [
    "exception",
    anyOf(
      `i ${someWords(2)}(?:get|have|need|request|ask for) (?:an extension(?! of)|a regrade|extra credit)`,
      `(?:can|could|may|if) i (?:still )?(?:submit|hand|turn) ${someWords(4)}late|extend (?:the|my) deadline`,
      "(?:change|raise|fix) my grade|i missed the deadline",
      `(?:i|im|ill) ${someWords(4)}(?:(?:cant|cannot|wont) (?:come to|make it to|attend|be in)|miss(?:ed)?) (?:the |todays |tomorrows )?(?:class|lecture|lesson|lab|exam)`,
      `${iAm}(?:sick|ill)(?! of)`,
    ),
  ],
  [
    "submitting",
    anyOf(
      `(?:how|where) (?:(?:do|can|should) (?:i|we)|to) (?:(?:re)?submit|upload|(?:hand|turn) in)(?:$| it$| ${someWords(3)}${work})|can i resubmit`,
      `how (?:many (?:points|marks)|much) is ${someWords(3)}${work} worth|how many (?:points|marks) is (?:it|this|that)(?: worth)?$`,
    ),
  ],
  [
    "grading",
    anyOf(
      "(?:why|where) did i (?:only )?(?:lose|get) (?:\\S{1,9} ){0,3}(?:points|marks|grade)|why is my (?:grade|mark|score)|my feedback$|feedback did i",
      `how (?:is|are) (?:my|our|the final|final|the course) grades? (?:calculated|weighted|computed)|how (?:is ${thisCourse}|are we) graded`,
      `what (?:grade |score )?do i need to (?:get an? [abc]|pass)(?:$| (?:in )?${thisCourse})`,
    ),
  ],
  [
    "exam",
    anyOf(
      "(?:whats|what is|be|is (?:this|that|it)) (?:on|in) the (?:next |final )?(?:exam|midterm|final|quiz|test)$",
    ),
  ],
  [
    "submitted",
    anyOf(
      "(?:did|have) i (?:already )?(?:submit(?:ted)?|(?:hand|turn)(?:ed)? in)",
      `my ${work} (?:arrive|go through|received|submitted)`,
    ),
  ],
  [
    "due",
    anyOf(
      `(?:whens?|what (?:day|time|date)) ${someWords(10)}due(?! (?:to|process|diligence|north|south|east|west))`,
      `(?:whats|what is|anything|is it|i have|${work}) (?:is |are |\\d )?(?:due|overdue)(?! (?:to|process|diligence))`,
      "(?:whens?|whats?) (?:is |are )?(?:the|my|our) (?:next |upcoming )?(?:deadlines?|due dates?)(?= for| of| this| next|$)",
      "^(?:any |next |upcoming )?(?:deadlines?|due dates?)(?= for| this| next|$)",
      `(?:when|how long) (?:do|must|should) (?:i|we) ${someWords(3)}(?:submit|hand|turn (?:it )?in)`,
      `(?:what|which) ${work} (?:do|am) (?:i|we)|(?:do (?:i|we) have|is there) (?:any )?homework|my next ${work}`,
      `what (?:do|should|must) (?:i|we) (?:have to |need to )?(?:do|work on) (?:for )?(?:today|tomorrow|(?:this|next) week)`,
      `(?:am i missing|did i miss|any (?:missing|late|overdue)) (?:any )?${work}|^am i behind$|^(?:my )?homework$`,
      `how (?:long|much time|many days) (?:do (?:i|we) have|is left|until) ${someWords(6)}(?:${work}|deadline|due)$`,
    ),
  ],
  [
    "grade",
    anyOf(
      "(?:whats?|hows?|wheres?|show|see|check|tell me|know) (?:is |are |was |were |me )?my (?:current |final |overall |last |course )?(?:grades?|marks?|scores?)",
      "^(?:my grade|(?:my )?grades)$|(?:grade|mark|score|points) (?:did|do|have) i (?:get|got|have)|what did i (?:get|score) (?:on|for|in)",
      `how (?:am i doing|did i do)(?:$| in| on| so far)|am i (?:passing|failing)(?:$| ${thisCourse})|my ${work} (?:been )?(?:graded|marked)`,
    ),
  ],
  [
    "instructor",
    anyOf(
      `(?:whos|who is|who are) (?:my|our|the) ${staff}(?:$| (?:of|for|in) ${thisCourse})|who (?:teaches|is teaching) (?:us|this|${thisCourse})`,
      `i ${someWords(2)}(?:contact|reach|email|ask|(?:talk|speak) (?:to|with)) (?:my|our|the|an?) (?:${staff}|human|real person)`,
      `(?:my|our|the) ${staff}s? (?:e ?mail|name|phone|contact)(?: \\w{1,9})?$`,
    ),
  ],
  [
    "schedule",
    anyOf(
      "(?:whens?|wheres?|what time|what room|which room) (?:is |are |does )?(?:the |our |my )?(?:next |first |final )?(?:lecture|class|lesson|exam|midterm|final|quiz|test|lab)(?: start| today| tomorrow)?$",
      "office hours",
    ),
  ],
];

const smallTalk: readonly (readonly [SmallTalk, RegExp])[] = [
  [
    "greeting",
    only(
      "hi|hello|hey|yo|there|tutor|good (?:morning|afternoon|evening)|how are you|whats up|please|i have a question",
      "(?:can you |i need )?help(?: me)?|(?:who|what) are you|what can (?:you do|you help(?: me)? with|i ask(?: you)?)|are you (?:an? )?(?:(?:ro|chat)?bot|ai|chat ?gpt|human|real(?: person)?)|whats your name",
    ),
  ],
  [
    "thanks",
    only(
      "thanks?(?: you)?|ty|lol|haha|wow|oh|awesome|never ?mind|thx|cheers|a lot|(?:so|very) much|for (?:the|your) help|tutor|ok(?:ay)?|great|cool|nice|perfect|got it|i see",
      "(?:that )?(?:helps|helped|was helpful|makes sense)|(?:good)?bye|see you",
    ),
  ],
  [
    "overview",
    only(
      `(?:whats|what is) ${thisCourse} about|what (?:topics )?does ${thisCourse} cover|summari[sz]e ${thisCourse}`,
      `what (?:will|do) (?:i|we) learn(?: here| in ${thisCourse})?|where (?:do|should) i (?:start|begin)|what should i (?:read|study)(?: first| next| this week)?`,
    ),
  ],
  [
    "unhelpful",
    only(
      "no|(?:thats|that is|this is|youre|you are) (?:wrong|useless|not helpful|not what i (?:asked|meant))",
      "(?:that|this) (?:doesnt|didnt) (?:help|answer my question)|wrong|(?:you|this) sucks?|(?:youre|you are) (?:stupid|dumb)",
    ),
  ],
  ["doubt", only("are you sure|really|is that true|how do you know(?: that)?")],
  [
    "privacy",
    anyOf(
      `(?:who|${staff}|anyone|parents) ${someWords(2)}(?:sees?|reads?) (?:this$|what i (?:ask|write|type)|(?:my|this|our|these) (?:questions|chats?|conversations?))`,
      "is this (?:chat |conversation )?(?:private|anonymous|confidential)$",
    ),
  ],
  ["account", anyOf("(?:forgot|reset|change) my (?:password|email(?: address)?)$")],
  [
    "practice",
    anyOf(
      "(?:quiz|test) me|(?:give|make) me (?:some |an? )?(?:practice (?:questions?|problems?)|quiz|flashcards)$",
    ),
  ],
  ["lost", only(`${iAm}lost|i (?:dont|do not) (?:understand|get) (?:anything|any of this)|this is too hard`)],
];

/** Longer messages are about the subject. */
const shortLettersMax = 200;

/** What a message is about. */
export function route(message: string): Route {
  const text = foldText(spelledOut(message))
    .replaceAll(/[👍🙏👌]/gu, " thanks ")
    .replaceAll("'", "")
    .replaceAll(/[^\p{L}\p{N}]+/gu, " ")
    .trim();
  if (text.length > shortLettersMax || message.includes("()")) return "subject";
  const isBuilding = building.test(text) && !/^when|\b(assignment|homework|quiz|exam)\b/.test(text);
  const routes = isBuilding ? [] : [...schoolTopics, ...smallTalk];
  return routes.find(([, pattern]) => pattern.test(text))?.[0] ?? "subject";
}
