/** Brings together each topic's slides, cards, questions and problems, and the tasks that follow from them. */

import { hasCome } from "#base/time.ts";
import { minuteMs } from "#base/time-units.ts";
import { seesPrivateRows } from "#kernel/access/view.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { placeAddress } from "#shared/place-address.ts";
import { materialSubject } from "#slices/materials/api.ts";
import { problemsOfPerson } from "#slices/problems/api.ts";
import type { MasteryFacts } from "#slices/skills/api.ts";
import { cardMs, isDue, ownCards } from "../flashcards/deck.ts";
import { cardsPath, problemPath, roundPath } from "../paths.ts";
import type { Practicing } from "../questions/catalog.ts";
import { loadStudent } from "../questions/student.ts";
import type { Task } from "./plan.ts";

/** About how long one part of a problem takes, and a round. */
const minutes = { part: 6, problemMax: 40, round: 4 };
export const minutesForProblem = ({ parts }: { readonly parts: number }): number =>
  Math.min(minutes.problemMax, minutes.part * parts);
const minutesForCards = (count: number) => Math.ceil((count * cardMs) / minuteMs);

/** The student and their problems, which both the topics and the next steps are made from. */
export async function loadStudying(practicing: Practicing, actor: Actor, facts?: MasteryFacts) {
  const { db, courseId, now, slices } = practicing;
  return {
    student: await loadStudent(practicing, facts),
    problems: await problemsOfPerson({ database: db, actor, now, slices }, courseId),
  };
}

export type Studying = Awaited<ReturnType<typeof loadStudying>>;

/** Only topics with something to work on, in the order of the course. What fits no topic comes last, with an empty id. */
export async function loadTopics(practicing: Practicing, actor: Actor, { student, problems }: Studying) {
  const { courseId, now } = practicing;
  const rows = seesPrivateRows(actor)
    ? await ownCards(practicing).select(["card_id", "due_at", "reviewed_at"]).execute()
    : [];
  const reviewed = new Map(rows.map((row) => [row.card_id, row]));
  const topicOf = ({ skillId }: { readonly skillId: string }) => (student.skills.has(skillId) ? skillId : "");
  const cardsByTopic = Map.groupBy(await student.catalog.cards(), topicOf);
  const problemsByTopic = Map.groupBy(problems, topicOf);

  const topics = [...student.skills.values(), null].map((skill) => {
    const { skillId = "", title = "", moduleId = "", moduleTitle = "", sources = [] } = skill ?? {};
    const cards = (cardsByTopic.get(skillId) ?? []).map(({ id }) => reviewed.get(id));
    const planned = student.learner.skills.find(({ id }) => id === skillId);
    const materials = student.catalog.materials.flatMap(({ materialId, title: name }) => {
      const source = sources.find((each) => each.materialId === materialId);
      return source === undefined
        ? []
        : {
            title: name,
            path: placeAddress(materialSubject.path({ courseId, id: materialId }), source.place),
          };
    });
    return {
      skill,
      skillId,
      title,
      moduleId,
      moduleTitle,
      level: skill?.level ?? null,
      materials,
      cards: {
        total: cards.length,
        due: cards.filter((row) => row !== undefined && isDue(row, now)).length,
        unseen: cards.filter((row) => row === undefined).length,
        reviewedAt: Math.max(0, ...cards.map((row) => row?.reviewed_at ?? 0)),
      },
      hasQuestions: planned !== undefined,
      isPinned: student.catalog.rules.pinned.has(skillId),
      problems: problemsByTopic.get(skillId) ?? [],
    };
  });
  return {
    student,
    problems,
    topics: topics.filter(
      (topic) => topic.cards.total > 0 || topic.hasQuestions || topic.problems.length > 0,
    ),
  };
}

type Loaded = Awaited<ReturnType<typeof loadTopics>>;

/** In each topic: its problems, then a round of questions, then its cards. Without personalization, no topic is called weak. */
export function tasksOf({ student, topics }: Loaded, { courseId, now }: Practicing): Task[] {
  return topics.flatMap(({ skill, skillId, title, moduleId, cards, hasQuestions, isPinned, problems }) => {
    const isWeak =
      isPinned ||
      (student.isPersonalized &&
        (skill?.level === "needs_practice" || student.learner.missedSkillIds?.includes(skillId) === true));
    const common = {
      title,
      label: "",
      subjectId: skillId,
      moduleId,
      reason: isWeak ? "weak" : "new",
    } as const;
    const tasks = problems.map(
      (problem): Task => ({
        kind: "problem",
        reason: problem.state === "started" || problem.state === "due" ? problem.state : common.reason,
        title: problem.sheetTitle,
        label: problem.label,
        subjectId: problem.problemId,
        moduleId: problem.moduleId || moduleId,
        minutes: minutesForProblem(problem),
        isDone: problem.state === "solved" || problem.state === "missed",
        doneAt: problem.finishedAt ?? 0,
        path: problemPath(courseId, problem.problemId),
      }),
    );
    if (hasQuestions && skill !== null) {
      const { reviewAt = null, answeredAt = 0 } = student.learner.standings.get(skillId) ?? {};
      const isDueAgain = reviewAt !== null && hasCome(reviewAt, now);
      const state = {
        reason: isDueAgain ? "due" : common.reason,
        isDone: reviewAt !== null && !isDueAgain,
        doneAt: answeredAt,
      } as const;
      tasks.push({
        ...common,
        ...state,
        kind: "round",
        minutes: minutes.round,
        path: roundPath(courseId, { skill: skillId }),
      });
    }
    if (cards.total > 0) {
      const state = {
        reason: cards.due > 0 ? "due" : common.reason,
        isDone: cards.due + cards.unseen === 0,
        doneAt: cards.reviewedAt,
      } as const;
      tasks.push({
        ...common,
        ...state,
        kind: "cards",
        minutes: minutesForCards(cards.due + cards.unseen || cards.total),
        path: cardsPath(courseId, skillId),
      });
    }
    return tasks;
  });
}
