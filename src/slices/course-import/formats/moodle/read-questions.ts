/**
 * Reads the questions of a Moodle backup. A backup has them as the rows of Moodle's tables. We rewrite each as Moodle
 * XML, which the question bank's reader understands.
 */
import { type Content, escaped, fieldTags, tag } from "#engines/xml/tags.ts";
import { parseXml, type Xml } from "#engines/xml/xml.ts";
import { categoryDepthMax, plainFromHtml, readMoodleXml } from "#slices/question-bank/formats/api.ts";
import { type Backup, textFormats } from "./backup.ts";

/** How quizzes find their questions. All maps are by Moodle's ids. */
export interface QuestionBank {
  readonly keysById: Map<string, string | null>;
  /** Since Moodle 4.0, quizzes name an entry of the bank, which has versions. */
  readonly keysByEntry: Map<string, string | null>;
  /** The names that lead to each category. */
  readonly categories: Map<string, readonly string[]>;
  /** Before Moodle 4.0, a random draw was a question in the category that it draws from. */
  readonly oldDraws: Map<string, { readonly categoryId: string; readonly hasSubcategories: boolean }>;
  /** The imported questions that a draw can pick, by key. Tags are in lower case. */
  readonly drawable: Map<string, { readonly category: readonly string[]; readonly tags: readonly string[] }>;
  readonly tagNames: Map<string, string>;
}

export function readQuestions(backup: Backup): QuestionBank {
  const { course, files, recordsAt } = backup;
  const bank: QuestionBank = {
    keysById: new Map(),
    keysByEntry: new Map(),
    categories: categoriesOf(backup),
    oldDraws: new Map(),
    drawable: new Map(),
    tagNames: new Map(),
  };
  // Moodle only hides a deleted question that a quiz still uses. If it stayed in its original category, random draws would pick it again.
  const hiddenCategory = [course.newCategory("Hidden in Moodle")];
  const source = { images: course.images((path) => files.get(path)), ignore: () => {} };
  for (const element of recordsAt("questions.xml", "question_category")) {
    const categoryId = element.attribute("id") ?? "";
    const byId = new Map(element.all("question").map((each) => [each.attribute("id") ?? "", each]));

    function add(question: Xml | undefined, status = "ready"): string | null {
      const id = question?.attribute("id") ?? "";
      if (question?.value("qtype") === "random")
        bank.oldDraws.set(id, { categoryId, hasSubcategories: question.value("questiontext") === "1" });
      // The gaps of a cloze question are questions with a parent.
      if (question === undefined || bank.oldDraws.has(id) || question.value("parent") !== "0") return null;
      const isHidden = status !== "ready" || question.value("hidden") === "1";
      const category = isHidden ? hiddenCategory : [...(bank.categories.get(categoryId) ?? [])];
      const [read] = readMoodleXml(parseXml(tag("quiz", {}, asMoodleXml(question, byId, backup))), source);
      const key =
        read &&
        course.addQuestion({ ...read, item: read.item && { ...read.item, category } }, { canShare: false });
      bank.keysById.set(id, key ?? null);
      if (key && !isHidden)
        bank.drawable.set(key, { category, tags: read?.item?.tags.map((name) => name.toLowerCase()) ?? [] });
      for (const each of question.all("tag"))
        bank.tagNames.set(each.attribute("id") ?? "", each.value("rawname") ?? "");
      return key ?? null;
    }

    const entries = element.all("question_bank_entry");
    if (entries.length === 0) for (const question of byId.values()) add(question);
    for (const entry of entries) {
      const versions = entry
        .all("question_versions")
        .sort((one, other) => Number(one.value("version")) - Number(other.value("version")));
      const latest = versions.findLast((each) => each.value("status") !== "draft") ?? versions.at(-1);
      bank.keysByEntry.set(
        entry.attribute("id") ?? "",
        add(latest?.all("question")[0], latest?.value("status")),
      );
    }
  }
  return bank;
}

function categoriesOf({ course, recordsAt }: Backup): Map<string, readonly string[]> {
  const rows = new Map(
    recordsAt("questions.xml", "question_category").map((each) => [
      each.attribute("id") ?? "",
      { name: plainFromHtml(each.value("name")), parent: each.value("parent") ?? "" },
    ]),
  );
  const paths = new Map<string, readonly string[]>();
  function pathOf(id: string, depth: number): readonly string[] {
    const row = rows.get(id);
    // Each course and quiz has a hidden category "top" around the others.
    if (row === undefined || (row.name === "top" && row.parent === "0") || depth > categoryDepthMax)
      return [];
    const path = paths.get(id) ?? [
      ...pathOf(row.parent, depth + 1).slice(0, categoryDepthMax - 1),
      course.newCategory(row.name),
    ];
    paths.set(id, path);
    return path;
  }
  for (const id of rows.keys()) paths.set(id, pathOf(id, 0));
  return paths;
}

/** Lists of ids in the options of old backups. */
const idLists = /^(answers|subquestions|trueanswer|falseanswer|question|sequence)$/;

function asMoodleXml(question: Xml, byId: ReadonlyMap<string, Xml>, { storedFileAt }: Backup): string {
  const type = question.value("qtype") ?? "";
  const id = question.attribute("id") ?? "";
  const plugin = question.child(`plugin_qtype_${type}_question`);
  const all = (...names: string[]) => plugin?.all(...names) ?? [];
  const plain = (text = "") => tag("text", {}, escaped(text));

  /** The format and text of a field. Its images are listed under the id of its answer, pair or hint, or of the question. */
  function rich(row: Xml, field: string, area: string, text = row.value(field) ?? "") {
    const itemId = /^(answer|match|question_hint)$/.test(row.name) ? (row.attribute("id") ?? "") : id;
    const located = text.replaceAll(
      /(?:@@PLUGINFILE@@|\$@FILEPHP@\$)[^"'<>]+/g,
      (address) => storedFileAt(address, { area, itemId })?.storedAt ?? address,
    );
    const format = row.value(field === "answertext" ? "answerformat" : `${field}format`) ?? "1";
    return [{ format: textFormats[format] ?? "html" }, plain(located)] as const;
  }

  function answerOf(answer: Xml): string {
    const answerId = answer.attribute("id");
    const feedback = answer.value("feedback") ?? "";
    if (type === "gapselect" || type === "ddwtos") {
      const group = /draggroup";[^;]{0,12}?(\d{1,9})"?;/.exec(feedback)?.[1] ?? feedback;
      return tag("selectoption", {}, plain(answer.value("answertext")), fieldTags({ group }));
    }
    // The words for true and false are in the language of the site.
    const truth = type === "truefalse" ? String(all("trueanswer")[0]?.text() === answerId) : undefined;
    const [format, text] = rich(answer, "answertext", "answer", truth);
    const record = all("numerical_record", "calculated_record").find(
      (each) => each.value("answer") === answerId,
    );
    return tag(
      "answer",
      { ...format, fraction: Number(answer.value("fraction")) * 100 },
      text,
      tag("feedback", ...rich(answer, "feedback", "answerfeedback")),
      (record?.children() ?? []).map(
        (field) => field.name !== "answer" && tag(field.name, {}, escaped(field.text())),
      ),
    );
  }

  function optionsIn(row: Xml): Content {
    return row.children().map(({ name }) => {
      if (idLists.test(name) || (name.endsWith("format") && row.child(name.slice(0, -6)) !== undefined))
        return false;
      return row.child(`${name}format`) === undefined
        ? fieldTags({ [name]: row.value(name) })
        : tag(name, ...rich(row, name, name));
    });
  }

  const gapIds = all("sequence")[0]?.text().split(",") ?? [];
  const stem = (question.value("questiontext") ?? "").replaceAll(
    /\{#(\d+)\}/g,
    (gap, number: string) => byId.get(gapIds[Number(number) - 1] ?? "")?.value("questiontext") ?? gap,
  );
  return tag(
    "question",
    { type },
    tag("name", {}, plain(question.value("name"))),
    tag("questiontext", ...rich(question, "questiontext", "questiontext", stem)),
    tag("generalfeedback", ...rich(question, "generalfeedback", "generalfeedback")),
    fieldTags({ defaultgrade: question.value("defaultmark"), penalty: question.value("penalty") }),
    [...(plugin?.children(type, "matchoptions") ?? []), ...all("numerical_option", "calculated_option")].map(
      optionsIn,
    ),
    (plugin?.child("answers")?.children() ?? []).map(answerOf),
    all("match").map((pair) =>
      tag(
        "subquestion",
        ...rich(pair, "questiontext", "subquestion"),
        tag("answer", {}, plain(pair.value("answertext"))),
      ),
    ),
    all("numerical_unit").map((unit) =>
      tag("unit", {}, fieldTags({ unit_name: unit.value("unit"), multiplier: unit.value("multiplier") })),
    ),
    all("dataset_definition").map(datasetOf),
    question.all("question_hint").map((hint) => tag("hint", ...rich(hint, "hint", "hint"))),
    question.all("tag").map((each) => tag("tag", {}, plain(each.value("rawname") ?? each.value("name")))),
  );
}

function datasetOf(definition: Xml): string {
  const [distribution, minimum, maximum, decimals] = definition.value("options")?.split(":") ?? [];
  const fields = Object.entries({ name: definition.value("name"), distribution, minimum, maximum, decimals });
  return tag(
    "dataset_definition",
    {},
    fields.map(([name, text]) => tag(name, {}, fieldTags({ text }))),
    definition
      .all("dataset_item")
      .map((item) =>
        tag("dataset_item", {}, fieldTags({ number: item.value("number"), value: item.value("value") })),
      ),
  );
}
