/** Reads the quizzes and question banks of a cartridge. The question bank's reader does each question. */
import { excerpt, Unconvertible } from "#engines/xml/unconvertible.ts";
import type { Xml } from "#engines/xml/xml.ts";
import { fieldOf, readV1Item } from "#slices/question-bank/formats/api.ts";
import { documentXml } from "../found-course.ts";
import type { FoundItem } from "../found-item.ts";
import { addHtml } from "../page-text.ts";
import { type FoundSlot, setSlots } from "../quiz-slots.ts";
import { canvasTime } from "./canvas-values.ts";
import type { Cartridge, Resource } from "./cartridge.ts";
import { readColumn } from "./read-grading.ts";

interface Pool {
  readonly category: readonly string[];
  /** A refused question has no key. */
  readonly questions: readonly { readonly ident: string | undefined; readonly key: string | null }[];
}

/** The banks that quizzes can draw from, by identifier. */
export type Banks = ReadonlyMap<string, Pool>;

export function readBanks(cartridge: Cartridge): Banks {
  const banks = new Map<string, Pool>();
  for (const { type, path } of cartridge.resources.values()) {
    if (!type.endsWith("question-bank") && !(type.startsWith("associatedcontent") && path.endsWith(".qti")))
      continue;
    for (const bank of cartridge.optionalXml(path)?.children("objectbank") ?? []) {
      const title = fieldOf(bank.child("qtimetadata"), "bank_title") ?? "Question bank";
      const category = [cartridge.course.newCategory(title)];
      banks.set(bank.attribute("ident") ?? "", readPool(bank, category, path, cartridge));
    }
  }
  return banks;
}

function readPool(
  parent: Xml,
  category: readonly string[],
  path: string,
  { course, addressesIn }: Cartridge,
): Pool {
  const images = course.images(addressesIn(path).file);
  const questions = parent.all("item").map((item) => {
    const key = course.addQuestion(readV1Item(item, images, category), { canShare: false });
    return { ident: item.attribute("ident"), key };
  });
  return { category, questions };
}

/** Canvas asks all the questions of a pool that has too few. Those that we couldn't import are missing. */
function drawFrom(pool: Pool | undefined, wanted: number, points: number): FoundSlot[] {
  if (!pool?.questions.length) return [{ key: null, points }];
  const usable = new Set(pool.questions.flatMap(({ key }) => key ?? []));
  const count = Math.min(wanted, usable.size);
  const missing = Array.from({ length: Math.min(wanted, pool.questions.length) - count }, () => ({
    key: null,
    points,
  }));
  return count === 0 ? missing : [{ category: pool.category, count, points }, ...missing];
}

export function readQuiz(quiz: FoundItem, resource: Resource, cartridge: Cartridge, banks: Banks): void {
  const { course, files, addressesIn } = cartridge;
  // Canvas has each quiz twice. The copy for Common Cartridge lacks some types of questions.
  const complete = `non_cc_assessments/${resource.identifier}.xml.qti`;
  const path = files.has(complete) ? complete : resource.path;
  const assessment = documentXml(files.get(path)).child("assessment");
  if (assessment === undefined) throw new Unconvertible("Its file has no quiz.");
  quiz.title ||= assessment.attribute("title") ?? "";
  const name = course.newCategory(quiz.title);
  const images = course.images(addressesIn(path).file);
  let groups = 0;

  function slotsIn(parent: Xml): FoundSlot[] {
    return parent.children("section", "item", "bankentry_item").flatMap((child): FoundSlot | FoundSlot[] => {
      if (child.name === "bankentry_item") {
        const { questions = [] } = banks.get(child.attribute("sourcebank_ref") ?? "") ?? {};
        const { key = null } = questions.find(({ ident }) => ident === child.attribute("item_ref")) ?? {};
        return { key, points: Number(child.attribute("points_possible") ?? 1) };
      }
      if (child.name === "item") {
        const read = readV1Item(child, images, [name]);
        return { key: course.addQuestion(read, { canShare: true }), points: read.item?.points ?? 0 };
      }
      const selection = child.child("selection_ordering")?.child("selection");
      const bank = selection?.value("sourcebank_ref");
      // New Quizzes leave the number empty to ask all the questions of a bank.
      const wanted = Number(
        selection?.value("selection_number") ?? (bank === undefined ? 0 : Number.POSITIVE_INFINITY),
      );
      if (selection === undefined || !(wanted > 0)) return slotsIn(child);
      const group = `${++groups}. ${excerpt(child.attribute("title") ?? "Group")}`;
      const pool = bank === undefined ? readPool(child, [name, group], path, cartridge) : banks.get(bank);
      const points = Number(selection.child("selection_extension")?.value("points_per_item") ?? 1);
      return drawFrom(pool, wanted, points);
    });
  }

  const slots = slotsIn(assessment);
  const metadata = assessment.child("qtimetadata");
  const attempts = fieldOf(metadata, "cc_maxattempts");
  quiz.settings = {
    // In the other system, a time limit doesn't lock students out of the course's materials, so no one has chosen closed book.
    isExam: false,
    timeLimitMinutes: Math.ceil(Number(fieldOf(metadata, "qmd_timelimit"))) || null,
    attemptsMax: attempts === "unlimited" ? null : Number(attempts) || 1,
  };
  const settingsPath = resource.paths.find((each) => each.endsWith("assessment_meta.xml"));
  const canvas = cartridge.optionalXml(settingsPath);
  const description = canvas?.value("description") ?? assessment.child("rubric")?.all("mattext")[0]?.text();
  addHtml(course, quiz, description ?? "", addressesIn(settingsPath ?? path));
  if (canvas !== undefined) readCanvasSettings(quiz, canvas);
  if (canvas !== undefined && quiz.settings.isGraded)
    readColumn(quiz, canvas.child("assignment") ?? canvas, cartridge);
  setSlots(quiz, slots, { shuffle: canvas?.value("shuffle_questions") === "true" });
}

function readCanvasSettings(quiz: FoundItem, canvas: Xml): void {
  const attempts = Number(canvas.value("allowed_attempts") ?? 1);
  const type = canvas.value("quiz_type") ?? "assignment";
  const dueAt = canvasTime(canvas, "due_at");
  const lockAt = canvasTime(canvas, "lock_at");
  const hidesResults = canvas.value("hide_results") === "always";
  const showsKeyLater = canvas.value("show_correct_answers_at") ?? canvas.value("hide_results");
  const showsKey = !hidesResults && canvas.value("show_correct_answers") === "true";
  const keyTime =
    showsKeyLater || canvas.value("show_correct_answers_last_attempt") === "true"
      ? "after_close"
      : "after_submit";
  Object.assign(quiz.settings, {
    isGraded: type === "assignment" || type === "graded_survey",
    opensAt: canvasTime(canvas, "unlock_at"),
    closesAt: lockAt ?? dueAt,
    timeLimitMinutes: Math.ceil(Number(canvas.value("time_limit"))) || null,
    attemptsMax: attempts > 0 ? attempts : null,
    gradeMethod: canvas.value("scoring_policy")?.replace("keep_", "") ?? "highest",
    password: canvas.value("access_code") ?? null,
    shuffleOptions: canvas.value("shuffle_answers") === "true",
    reviewAnswers: hidesResults ? "never" : "after_submit",
    reviewSolutions: showsKey ? keyTime : "never",
  });
  // New Quizzes are never "available". Their assignment says whether they're published.
  const isPublished =
    canvas.value("available") !== "false" ||
    canvas.child("assignment")?.value("workflow_state") === "published";
  if (!isPublished) quiz.isPublished = false;
  if (
    [canvas, canvas.child("assignment")].some((each) => each?.value("only_visible_to_overrides") === "true")
  ) {
    quiz.isPublished = false;
    quiz.notes.push("It was only for some students, so it's a draft.");
  }
  if (dueAt !== null && dueAt !== lockAt)
    quiz.notes.push(
      lockAt === null
        ? "It closes at its due date, so it can't be taken late."
        : "Its closing date is its due date.",
    );
  if (type.includes("survey")) quiz.notes.push("It was a survey. Here, its questions have correct answers.");
  if (canvas.value("ip_filter") !== undefined) {
    quiz.isPublished = false;
    quiz.notes.push("It's no longer limited to some networks, so it's a draft.");
  }
  if (canvas.value("require_lockdown_browser") === "true")
    quiz.notes.push("It no longer needs LockDown Browser.");
  if (canvas.value("cant_go_back") === "true")
    quiz.notes.push("Students can now go back to earlier questions.");
}
