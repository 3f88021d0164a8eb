/** The color for each state of a material or assignment. */
import type { ReadOutput } from "../client/contract.ts";
import type { Tone } from "../ui/elements.tsx";

type State = ReadOutput<"progress.getCourseProgress">["modules"][number]["items"][number]["state"];

export const stateTones: Readonly<Partial<Record<State, Tone>>> = {
  read: "good",
  submitted: "good",
  graded: "good",
  late: "warm",
  draft: "warm",
  opened: "accent",
  missing: "danger",
};
