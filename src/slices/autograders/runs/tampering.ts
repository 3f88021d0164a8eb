/**
 * As in Gradescope, students' code can write results.json itself. We can't prevent that without breaking autograders, so a run
 * that shows signs of it has no score, and goes to a person.
 */
import type { NamedFile } from "#engines/sandbox/pack-files.ts";
import type { Results } from "../stored-values.ts";

interface Evidence {
  readonly files: readonly NamedFile[];
  /** The autograder as a tar archive. */
  readonly source: Buffer;
  /** The results of the instructor's solution. */
  readonly expected: Results | null;
}

/** A task can ask for a results.json of its own, so the name alone isn't enough. */
function namesResults({ content }: NamedFile): boolean {
  if (!content.includes("results")) return false;
  const text = content.toString("latin1");
  return (
    /results\W{1,6}results\.json|autograder\W{1,6}results/.test(text) ||
    (text.includes("results.json") && text.includes("/autograder"))
  );
}

/** Whether it has the solution's points without the solution's tests. */
function lacksTests({ points, tests }: Results, expected: Results): boolean {
  if (!expected.points || (points ?? 0) < expected.points || tests.length >= expected.tests.length)
    return false;
  const names = new Set(tests.map(({ name }) => name));
  return !expected.tests.some(({ name }) => names.has(name));
}

function signOf(results: Results, { files, source, expected }: Evidence): string | null {
  // An autograder that knows of neither the file nor a library that writes it leaves it to the submission.
  const ownsResults = ["results", "otter", "gradescope"].some((word) => source.includes(word));
  // Students often get a copy of the autograder's script, and submit it along.
  const file = ownsResults && files.find((each) => namesResults(each) && !source.includes(each.content));
  if (file) return "A submitted file names the autograder's results.json.";
  return expected && lacksTests(results, expected) ? "The results have none of the solution's tests." : null;
}

/** The results, or the same without a score if they may be forged. */
export function unlessTampered(results: Results, evidence: Evidence): Results {
  const sign = results.failure === null ? signOf(results, evidence) : null;
  if (sign === null) return results;
  return { ...results, points: null, failure: "tampered", log: `${sign}\n${results.log}`.trim() };
}
