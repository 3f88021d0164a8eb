/** What an item of a manifest tells its part through the data model: SCORM 1.2 RTE §3.4.4, and SCORM 2004 RTE §4.2. */
import type { Xml } from "#engines/xml/xml.ts";
import type { Part, Standard } from "../schema.ts";

type Settings = Omit<Part, "title" | "address" | "isSco">;

/** SCORM 2004 requires room for this many objectives. */
const objectivesMax = 100;
const textLengthMax = 4_096;

/** XML Schema ignores spaces around identifiers, numbers and booleans. */
export const tokenOf = (element: Xml | undefined, name: string) => element?.attribute(name)?.trim();

const isTrue = (element: Xml | undefined, name: string) => /^(true|1)$/.test(tokenOf(element, name) ?? "");

/** `shared` are the manifest's sequencing rules that items can refer to. */
export function settingsOf(item: Xml, standard: Standard, shared: readonly Xml[]): Settings {
  // SCORM 1.2 spells in lower case and 2004 in camel case, and authoring tools mix them up.
  const text = (name: string) => item.value(name) ?? item.value(name.toLowerCase());
  const own = item.child("sequencing");
  const inherited = shared.find((each) => tokenOf(each, "ID") === tokenOf(own, "IDRef"));
  const rule = (name: string) => own?.child(name) ?? inherited?.child(name);
  const elements =
    standard === "scorm_12"
      ? {
          "cmi.student_data.max_time_allowed": text("maxTimeAllowed"),
          "cmi.student_data.time_limit_action": text("timeLimitAction"),
        }
      : {
          "cmi.max_time_allowed": tokenOf(rule("limitConditions"), "attemptAbsoluteDurationLimit"),
          "cmi.time_limit_action": text("timeLimitAction"),
          "cmi.completion_threshold": thresholdOf(item.child("completionThreshold")),
          ...idsIn("cmi.objectives", rule("objectives"), "objectiveID"),
          ...idsIn("adl.data", item.child("data"), "targetID"),
        };
  return {
    launchData: (text("dataFromLMS") ?? "").slice(0, textLengthMax),
    passingScore: passingScoreOf(rule("objectives")?.child("primaryObjective"), text("masteryScore")),
    given: Object.entries(elements).flatMap(([name, value]) =>
      value ? { name, value: value.slice(0, textLengthMax) } : [],
    ),
    setsCompletion: isTrue(rule("deliveryControls"), "completionSetByContent"),
  };
}

function idsIn(collection: string, parent: Xml | undefined, attribute: string): Record<string, string> {
  const ids = parent?.children().flatMap((each) => tokenOf(each, attribute) || []) ?? [];
  return Object.fromEntries(ids.slice(0, objectivesMax).map((id, at) => [`${collection}.${at}.id`, id]));
}

/** The completion threshold. The third edition of SCORM 2004 has it as the element's text, and the fourth in attributes. */
function thresholdOf(element: Xml | undefined): string | undefined {
  const text = isTrue(element, "completedByMeasure")
    ? (tokenOf(element, "minProgressMeasure") ?? "1")
    : element?.text();
  const threshold = Number.parseFloat(text ?? "");
  return threshold >= 0 && threshold <= 1 ? String(threshold) : undefined;
}

function passingScoreOf(objective: Xml | undefined, masteryScore: string | undefined): number | null {
  if (isTrue(objective, "satisfiedByMeasure")) {
    const measure = Number(objective?.value("minNormalizedMeasure") ?? 1);
    return Math.abs(measure) <= 1 ? measure : null;
  }
  // Authoring tools write 0 for none.
  const share = Number(masteryScore) / 100;
  return share > 0 && share <= 1 ? share : null;
}
