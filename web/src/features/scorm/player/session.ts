/** One visit to a part: gives the library what was saved, and collects what must be saved for the next one. */
import type { Launch, Value } from "./protocol.ts";

/** What differs between the versions of SCORM. The library scorm-again implements both. */
export interface Runtime {
  readonly api: {
    readonly lastErrorCode: string;
    readonly cmi: { getCurrentTotalTime(): string };
    on(event: string, listener: (name: string, value: unknown) => void): void;
    setCMIValue(name: string, value: string): string;
  };
  /** The names of the API's functions. */
  readonly calls: { readonly set: string; readonly commit: string; readonly end: string };
  /** Where the elements about the visit are. */
  readonly core: "cmi.core" | "cmi";
  readonly noTime: string;
  /** What the learning system knows at the start. */
  given(launch: Launch): Record<string, string>;
}

/**
 * The most characters of answers, as JSON, that are kept. Some parts add all their answers again at each visit, which must not
 * keep their score from being saved.
 */
const answersLengthMax = 300_000;
const commentsLengthMax = 4_096;

/** Calls `onChange` with all values: at the start, because opening counts, and soon after each change. */
export function startSession(runtime: Runtime, launch: Launch, onChange: (values: Value[]) => void): void {
  const { api, calls, core } = runtime;
  const values = restore(runtime, launch);
  let exit = "";
  let suspendsAll = false;
  let isReportDue = false;

  function reportSoon(): void {
    if (isReportDue) return;
    isReportDue = true;
    queueMicrotask(() => {
      isReportDue = false;
      onChange(withinLimit(values));
    });
  }

  function keep(name: string, value: string): void {
    if (values.get(name) !== value) reportSoon();
    values.set(name, value);
  }

  const keepTime = () => keep(`${core}.total_time`, api.cmi.getCurrentTotalTime());
  api.on(calls.set, (name, given) => {
    const value = String(given);
    // Some parts set the session time every second, so it's only recorded at a commit.
    if (api.lastErrorCode !== "0" || name === `${core}.session_time`) return;
    if (name === `${core}.exit`) exit = value;
    else if (name === "adl.nav.request") suspendsAll = value === "suspendAll";
    else if (name === "cmi.comments") {
      // SCORM 1.2 appends to the comments, which the library doesn't do.
      const all = ((values.get(name) ?? "") + value).slice(-commentsLengthMax);
      api.setCMIValue(name, all);
      keep(name, all);
    } else if (/^(cmi|adl\.data)\./.test(name)) keep(name, value);
  });
  api.on(calls.commit, keepTime);
  api.on(calls.end, () => {
    keepTime();
    keep(`${core}.exit`, suspendsAll ? "suspend" : exit);
  });
  reportSoon();
}

/** Fills the data model, and returns the values that stay saved. */
function restore({ api, core, noTime, given }: Runtime, launch: Launch): Map<string, string> {
  const pairsOf = (list: readonly Value[]) => list.map(({ name, value }) => [name, value] as const);
  const values = new Map(pairsOf(launch.values));
  // A visit that was cut off has no exit.
  const isSuspended = (values.get(`${core}.exit`) ?? "suspend") === "suspend";
  const entry = values.size === 0 ? "ab-initio" : isSuspended ? "resume" : "";
  values.delete(`${core}.exit`);
  const known = new Map([
    [`${core}.entry`, entry],
    [`${core}.total_time`, noTime],
    ["cmi.launch_data", launch.launchData],
    ...pairsOf(launch.given),
    ...values,
    ...Object.entries(given(launch)),
  ]);
  // In the order in which they were set. The library's own loader drops empty values, and puts item 10 before item 2.
  for (const [name, value] of known) {
    try {
      api.setCMIValue(name, value);
    } catch (error) {
      // One bad value in a manifest must not keep the part from starting.
      reportError(error);
    }
  }
  return values;
}

function withinLimit(values: ReadonlyMap<string, string>): Value[] {
  let room = answersLengthMax;
  return [...values]
    .map(([name, value]) => ({ name, value }))
    .filter((each) => {
      if (!each.name.startsWith("cmi.interactions.")) return true;
      room -= JSON.stringify(each).length;
      return room >= 0;
    });
}
