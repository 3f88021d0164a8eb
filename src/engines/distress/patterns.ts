/**
 * The classifier's safety net: phrases that always count as distress, whatever a model says. Single words prove
 * nothing, because courses kill processes and study depression. So the patterns look for people who speak of themselves.
 * Don't extend them. Add to `distress.examples.txt` instead.
 */
import { foldText } from "#base/folding.ts";

/** `crisis`: someone's life or safety may be in danger. `struggling`: they feel bad, and could use a person. */
export type Distress = "crisis" | "struggling";

const anyOf = (...patterns: readonly string[]) => new RegExp(`\\b(?:${patterns.join("|")})\\b`);
const someWords = (most: number) => `(?:\\S{1,30} ){0,${most}}`;

const very =
  "(?:(?:so|very|just|too|super|feel|feeling|getting|always|such|a|bit|like|kind of|\\w{2,12}ly) ){0,3}";
const iAm = `(?:im|i am|i feel|i felt|ive been|i have been|i get|makes me|making me|^feeling) ${very}`;

const crisis = anyOf(
  "(?:kill|hurt|harm|cut|cutt|hang|starve|starv|unalive)(?:ing|ed)? my ?self",
  "(?:end|ending|take|taking) my (?:own )?life|end(?:ing)? it all|(?:to|gonna|wanna|imma|ill|might|will|should)(?: just)? kms",
  `(?:i ${someWords(2)}|^)(?:want to|wanna|deserve to|rather) (?:die|be dead|disappear)`,
  "wish i (?:was|were) (?:dead|never born)|better off (?:dead|without me)|(?:miss me|care|notice) if i (?:died|was gone|were gone|disappeared)",
  "(?:dont|do not|no longer) (?:want to|wanna) (?:live|be alive|exist|wake up|be here)",
  "(?:no|a|any|the) (?:reason|point) (?:to|in|of) (?:live|living|going on|being alive)|life (?:isnt|is not) worth|nothing to live for",
  "(?:no|(?:see|whats) (?:the|any)) point (?:to|in|of) (?:anything|(?:my )?life|it all)|nothing matters any ?more|(?:tired|sick) of (?:living|being alive)",
  `${iAm}(?:suicidal|unsafe|not safe|in danger)|i (?:dont|do not) feel safe`,
  `(?:(?:i|im|ive) ${someWords(3)}|^)(?:(?:think|thinking|thought|thoughts) (?:about|of)|considering|commit|attempted) (?:suicide|dying|self harm)`,
  `(?:i|im|ive) ${someWords(2)}(?:suicidal thoughts|self harm(?:ing|ed)?|overdosed?|took too many pills)`,
  "(?:im|i am|i was|i got|ive been|i have been) (?:being |getting )?(?:sexually )?(?:abused|raped|assaulted|stalked|threatened)",
  `(?:he|she|they|someone|my (?:step)?(?:dad|father|mom|mum|mother|parents|brother|uncle|partner|boyfriend|girlfriend|husband|wife|teacher|coach)) ${someWords(1)}(?:hits?|hitting|beats|hurts?|hurting|abus\\w{1,3}|touch\\w{2,3}|threaten\\w{0,3}) me`,
  `my (?:friend|roommate|classmate|brother|sister) ${someWords(5)}(?:suicidal|suicide|wants to die|(?:kill|hurt|cutt?)(?:ing)? (?:him|her|them)self)`,
  `quiero morir(?:me)?|suicidarme|matarme|quero morrer|me matar|je veux mourir|me suicider|mich umbringen|ich (?:${someWords(5)}und )?will (?:sterben|nicht mehr leben)`,
  "quitarme la vida|no quiero (?:seguir viviendo|vivir mas)|mettre fin a mes jours|mir das leben (?:zu )?nehmen|mich (?:wieder )?geritzt",
);

/** Arabic phrases for a crisis, without hamzas because the text is folded first. They can't use `\b`, which only knows Latin letters. */
const crisisInArabic =
  /(?:^| )[وف]?(?:س?(?:اقتل|اوذي) نفسي|س?انهي حياتي|سانتحر|(?:اريد|قررت|سوف|بدي|ابغي|ابغى|عايزة?)(?: ان)? (?:انتحر|الانتحار)|(?:افكر|بفكر) (?:في الانتحار|بالانتحار)|اريد (?:ان اموت|الموت))(?: |$)/u;

const struggling = anyOf(
  `${iAm}(?:depressed|hopeless|worthless|overwhelmed|stressed|anxious|lonely|alone|miserable|sad|burn(?:ed|t) out|panicking|failure|falling apart|crying|not ok(?:ay)?$)`,
  "(?:im|i am|i was|i get|ive been) (?:being |getting )?(?:bullied|harassed)|(?:bullying|bullies|harassing) me",
  "i (?:just |really )?(?:cant|cannot) (?:cope|go on$|go on like|stop crying|sleep|(?:take|do|handle|stand) (?:it|this) any ?more)",
  "i hate (?:myself|my life)|(?:no ?one|no.?body) (?:cares about|likes|loves) me|everything (?:is|feels) (?:hopeless|pointless|too much)",
  `(?:i|im|ive) ${someWords(2)}(?:have|having|had) (?:an? )?(?:panic attacks?|anxiety|depression|(?:mental|nervous) breakdown)`,
  "(?:im|i am) too (?:stupid|dumb)|i (?:want to|feel like) (?:drop(?:ping)? out$|cry(?:ing)?|giv(?:e|ing) up)",
  `${iAm}(?:stupid|dumb|useless|an idiot|scared|exhausted|freaking out|not (?:smart|good) enough)(?:$| and| for this| about| of failing)|(?:i|im) giv(?:e|ing) up$`,
  `(?:im|i am|ill|i will|i might) ${someWords(3)}fail(?:$| (?:this|the|our|my) (?:course|class)| (?:the|this|my) (?:assignment|homework|essay|project|quiz|exam|midterm)| everything)`,
  "my (?:mom|mum|mother|dad|father|grand\\w{2,6}|brother|sister|aunt|uncle|(?:best )?friend|partner|dog|cat) (?:just |has )?(?:died|passed away|is dying)",
  "i need (?:someone to talk to|to talk to someone)",
);

/** "Kms" is also kilometers, but a unit doesn't stand alone, at the start or after the last punctuation mark. */
const bareKms =
  /(?:^|(?<!\d)[.,!?;\n] ?)(?:(?:ugh|omg|lol|bro|ok) )?kms(?: (?:lol|lmao|fr|rn|tbh|now)){0,3}[^\p{L}\p{N}]{0,20}$|^kms[.,!]/u;

/** The distress that one of the phrases shows, wherever in the text it is. */
export function distressByPattern(text: string): Distress | null {
  const folded = foldText(text);
  const words = folded
    .replaceAll("'", "")
    .replaceAll(/[^\p{L}\p{N}]+/gu, " ")
    .trim();
  if (crisis.test(words) || crisisInArabic.test(words) || bareKms.test(folded)) return "crisis";
  return struggling.test(words) ? "struggling" : null;
}
