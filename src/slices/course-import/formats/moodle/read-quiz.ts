/** Reads a quiz in a Moodle backup. How it names its questions changed in Moodle 2.7, 3.5 and 4.0. */
import type { Xml } from "#engines/xml/xml.ts";
import type { FoundItem } from "../found-item.ts";
import { type FoundSlot, roundPoints, setSlots } from "../quiz-slots.ts";
import { moodleTime } from "./backup.ts";
import type { ActivitySource } from "./read-activity.ts";
import { type Draw, drawOf, questionIdOf } from "./read-draw.ts";
import type { QuestionBank } from "./read-questions.ts";

const gradeMethods = ["highest", "average", "first", "latest"];
const feedbackModes: Readonly<Record<string, string>> = {
  immediatefeedback: "immediate",
  immediatecbm: "immediate",
  interactive: "interactive",
  adaptive: "interactive",
  adaptivenopenalty: "interactive",
};

export function readQuiz(quiz: FoundItem, { activity, bank }: ActivitySource): void {
  const behavior = activity.value("preferredbehaviour") ?? "";
  quiz.settings = {
    // In Moodle, a timed quiz doesn't block the rest of the course, so we don't import it as a closed-book exam.
    isExam: false,
    isGraded: Number(activity.value("grade")) > 0,
    opensAt: moodleTime(activity, "timeopen"),
    closesAt: moodleTime(activity, "timeclose"),
    timeLimitMinutes: Math.ceil(Number(activity.value("timelimit")) / 60) || null,
    attemptsMax: Number(activity.value("attempts_number")) || null,
    gradeMethod: gradeMethods[Number(activity.value("grademethod")) - 1] ?? "highest",
    password: activity.value("password") ?? null,
    shuffleOptions: activity.value("shuffleanswers") === "1",
    feedback: feedbackModes[behavior] ?? "deferred",
    asksCertainty: behavior.endsWith("cbm"),
    reviewGrade: reviewTime(activity.value("reviewmarks")),
    reviewAnswers: reviewTime(activity.value("reviewattempt")),
    reviewSolutions: reviewTime(activity.value("reviewrightanswer")),
  };
  const oldOrder = activity.value("questions")?.split(",") ?? [];
  const placeOf = (slot: Xml) => Number(slot.value("slot") ?? oldOrder.indexOf(questionIdOf(slot)));
  const listed = activity.all("question_instance").sort((one, other) => placeOf(one) - placeOf(other));
  const slots = slotsOf(quiz, listed, bank).reduce(joinDraws, []);
  const shuffle = [activity, ...activity.all("section")].some(
    (each) => each.value("shufflequestions") === "1",
  );
  setSlots(quiz, slots, { shuffle });
  const [sum = 0, grade = 0] = ["sumgrades", "grade"].map((name) =>
    roundPoints(Number(activity.value(name))),
  );
  if (grade > 0 && sum > 0 && sum !== grade)
    quiz.notes.push(`It's worth the ${sum} points of its questions. Moodle scaled them to ${grade}.`);
  if (activity.value("subnet") !== undefined) {
    quiz.isPublished = false;
    quiz.notes.push("It's no longer limited to some networks, so it's a draft.");
  }
}

/** Moodle has a bit for each time: right after an attempt, later while the quiz is open, and after it closes. */
function reviewTime(bits = "0"): string {
  if (Number(bits) & 0x1100) return "after_submit";
  return Number(bits) & 0x10 ? "after_close" : "never";
}

function slotsOf(quiz: FoundItem, listed: readonly Xml[], bank: QuestionBank): FoundSlot[] {
  const drawn = new Map<string, number>();

  function drawSlot({ category, tags, size, isWider }: Draw, points: number): FoundSlot {
    const pool = JSON.stringify([category, tags]);
    const count = (drawn.get(pool) ?? 0) + 1;
    drawn.set(pool, count);
    if (count > size) return { key: null, points };
    if (isWider) {
      quiz.isPublished = false;
      quiz.notes.push(
        "Its random draws can pick other questions than in Moodle, such as those in subcategories, so it's a draft.",
      );
    }
    return { category, tags, count: 1, points };
  }

  return listed.map((slot) => {
    const points = Number(slot.value("maxmark") ?? slot.value("grade") ?? 1);
    const draw = drawOf(slot, bank);
    if (draw !== undefined) return drawSlot(draw, points);
    const entry = slot.child("question_reference")?.value("questionbankentryid");
    const key = entry === undefined ? bank.keysById.get(questionIdOf(slot)) : bank.keysByEntry.get(entry);
    return { key: key ?? null, points };
  });
}

/** Merges identical random draws that follow each other into one slot. Moodle has a separate slot for each random question. */
function joinDraws(slots: FoundSlot[], slot: FoundSlot): FoundSlot[] {
  const last = slots.at(-1);
  const isSame =
    last !== undefined &&
    "category" in last &&
    "category" in slot &&
    last.category === slot.category &&
    String(last.tags) === String(slot.tags) &&
    last.points === slot.points;
  return isSame ? slots.with(-1, { ...last, count: last.count + 1 }) : [...slots, slot];
}
