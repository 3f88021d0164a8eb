/** What the program that receives an export refuses or changes, although Lyceum reads it back. */
import type { ItemContent } from "../item/content.ts";
import type { ItemFormat } from "./format.ts";
import { hasTooManyDigits } from "./reading.ts";

/** In percent, also negative: `question_bank::fraction_options_full` in Moodle's question/engine/bank.php. */
const moodleCredits = [
  100, 90, 83.33333, 80, 75, 70, 66.66667, 60, 50, 40, 33.33333, 30, 25, 20, 16.66667, 14.28571, 12.5,
  11.11111, 10, 5, 0,
];
/** The width of the column `answertext`. */
const moodleMatchLengthMax = 255;
const canvasNumberMin = 0.0001;

/** Notes for the report. `content` is the question as it's in the exported file. */
export function receiverNotes(format: ItemFormat, content: ItemContent): string[] {
  const isForMoodle = format === "moodle_xml" || format === "gift";
  const hasLongNumber = [content, ...content.gaps].some(({ numbers }) =>
    numbers.some(({ value }) => hasTooManyDigits(value)),
  );
  return [
    ...(isForMoodle ? moodleNotes(content) : []),
    ...(format === "qti_1" ? canvasNotes(content) : []),
    isForMoodle && hasLongNumber && "Moodle only compares about 15 digits of a number.",
  ].filter((note) => note !== false);
}

function moodleNotes({ type, options, answers, numbers }: ItemContent): (string | false)[] {
  // Moodle doesn't check the credits in gaps.
  const unlisted = [...options, ...answers, ...numbers]
    .map(({ credit }) => 100 * credit)
    .filter((percent) => moodleCredits.every((listed) => Math.abs(Math.abs(percent) - listed) >= 0.001))
    .map((percent) => `${Number(percent.toFixed(2))}%`);
  return [
    unlisted.length > 0 &&
      `Moodle refuses a credit of ${[...new Set(unlisted)].join(" or ")}. When you import the file there, set "Match grades" to "Nearest grade if not listed".`,
    type === "matching" &&
      options.some(({ text }) => text.length > moodleMatchLengthMax) &&
      `Moodle refuses a match of more than ${moodleMatchLengthMax} characters. Shorten it first.`,
  ];
}

function canvasNotes({ type, numbers }: ItemContent): (string | false)[] {
  return [
    type === "ordering" && "Canvas only has this type of question in New Quizzes.",
    numbers.some(({ value }) => Number(value) !== 0 && Math.abs(Number(value)) < canvasNumberMin) &&
      `Canvas rounds numbers below ${canvasNumberMin}. Ask for a smaller unit.`,
  ];
}
