/** How practice takes part in mastery, progress and the tutor. */

import { learningEvidence } from "#contributions/evidence.ts";
import { lastActive } from "#contributions/last-active.ts";
import { practiceOffers } from "#contributions/practice.ts";
import { tablesOf } from "#engines/store/port.ts";
import { evenInView } from "#kernel/access/private-tables.ts";
import { isToldToOthers } from "#kernel/access/view.ts";
import { on } from "#kernel/declare/event.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { skillOfPassage } from "#slices/skills/api.ts";
import { practiceAnswered } from "./events.ts";
import { problemPath, roundPath } from "./paths.ts";
import { loadStudying } from "./study/topics.ts";
import type { PracticeTables } from "./tables.ts";

/** A second try comes right after the solution was shown, so it proves nothing. */
export const practiceEvidence = learningEvidence({
  kind: "practice",
  async ofStudents(database, { courseIds, studentIds }) {
    const rows = await tablesOf<PracticeTables>(evenInView(database))
      .selectFrom("practice_answers")
      .select(["person_id", "round_id", "position", "question_id", "skill_id", "credit", "answered_at"])
      .select("course_id")
      .where("course_id", "in", courseIds)
      .where("person_id", "in", studentIds)
      .where("answered_at", "is not", null)
      .where("reason", "!=", "retry")
      .execute();
    return rows.map((row) => ({
      courseId: row.course_id,
      studentId: row.person_id,
      id: `${row.round_id}/${String(row.position).padStart(2, "0")}`,
      taskId: row.question_id,
      skillId: row.skill_id,
      at: row.answered_at ?? 0,
      credit: row.credit,
      shownFrom: 0,
    }));
  },
  changes: [on([practiceAnswered], ({ courseId, studentId }) => ({ courseId, studentIds: [studentId] }))],
});

export const lastPracticed = lastActive({
  kinds: ["practice_round"],
  async read(database, courseId) {
    const rows = await tablesOf<PracticeTables>(evenInView(database))
      .selectFrom("practice_rounds")
      .select(({ fn }) => ["person_id", fn.max("started_at").as("at")])
      .where("course_id", "=", courseId)
      .groupBy("person_id")
      .execute();
    return new Map(rows.map((row) => [row.person_id, Number(row.at)]));
  },
});

/** "Quiz me on loops" leads to a problem, or else a round, on the skill that is taught where the tutor found the topic. */
export const roundsForTutor = practiceOffers(
  async ({ database, actor, now, slices }, { courseId, places }) => {
    const db = tablesOf<PracticeTables>(database);
    const studentId = personOf(actor).personId;
    const practicing = { db, slices, courseId, studentId, now, isForGraders: isToldToOthers(actor) };
    const { student, problems } = await loadStudying(practicing, actor);
    const { skills, questions, catalog } = student;
    const asked = places.flatMap((place) => skillOfPassage([...skills.values()], place) ?? []);
    const open = problems.filter(
      ({ state, skillId }) =>
        state !== "solved" && state !== "missed" && !catalog.rules.excluded.has(skillId),
    );
    const [problem] =
      places.length === 0
        ? open
        : asked.flatMap(({ skillId }) => open.filter((each) => each.skillId === skillId));
    if (problem !== undefined) {
      const title = `${problem.sheetTitle}, ${problem.label}`;
      return { kind: "problem", title, path: problemPath(courseId, problem.problemId) };
    }
    if (places.length === 0)
      return questions.size === 0 ? null : { kind: "round", title: "", path: roundPath(courseId) };
    const skill = asked.find(({ skillId }) => questions.has(skillId));
    return skill === undefined
      ? null
      : { kind: "round", title: skill.title, path: roundPath(courseId, { skill: skill.skillId }) };
  },
);
