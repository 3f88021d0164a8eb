/** Every page of the app, for the tests that visit all of them. */

import type { PersonKey } from "../../src/app/demo/school.ts";
import { buildSurvey } from "../../src/slices/surveys/fixtures.ts";
import { addSampleWebsite } from "../../src/slices/websites/fixtures.ts";
import { autograderPagesOf } from "./assignments/autograder-pages.ts";
import { paperExamPagesOf } from "./assignments/paper-exam-pages.ts";
import type { Demo } from "./demo.ts";
import { quizPagesOf } from "./quiz-pages.ts";

/** The paths of all pages, by name, with who looks at it. */
export async function pagesOf(
  demo: Demo,
): Promise<readonly { name: string; who: PersonKey | null; path: string }[]> {
  const { courseId } = demo;
  const contents = await demo.call<{ items: { materialId: string; title: string }[] }>(
    "ines",
    "materials.getCourseContents",
    { courseId },
  );
  const assignments = await demo.call<{ items: { assignmentId: string; title: string }[] }>(
    "ines",
    "assignments.listAssignments",
    {
      courseId,
    },
  );
  const assignmentId =
    assignments.items.find(({ title }) => title === "Measure the Earth")?.assignmentId ?? "";
  const answers = await demo.call<{ items: { courseAnswerId: string }[] }>(
    "ines",
    "tutor.listCourseAnswers",
    { courseId },
  );
  const decks = await demo.call<{ items: { deckId: string }[] }>("ines", "slides.listDecks", { courseId });
  const [deck, outline] = decks.items.map(({ deckId }) => deckId);
  const { games } = await demo.call<{ games: { gameId: string }[] }>("ines", "games.listGames", { courseId });
  const { roomId } = await demo.call<{ roomId: string }>("mira", "chat.openRoom", { courseId });
  const { roundId } = await demo.call<{ roundId: string }>("mira", "practice.startRound", { courseId });
  const classPath = async (isPast: boolean) => {
    const list = await demo.call<{ items: { classId: string }[] }>("ines", "live-classes.listClasses", {
      courseId,
      isPast,
    });
    return `/courses/${courseId}/live-classes/${list.items[0]?.classId}`;
  };
  const [liveClass, pastClass] = [await classPath(false), await classPath(true)];
  const surveyPath = async (published: boolean) =>
    `/courses/${courseId}/quizzes/surveys/${await buildSurvey((name, input) => demo.call("ines", name, input), { courseId, published })}`;
  const [liveGame, homeworkGame] = games.map(({ gameId }) => gameId);
  const unsubmittedId =
    assignments.items.find(({ title }) => title === "How far is the thumb?")?.assignmentId ?? "";
  const work = await demo.call<{ blobs: Record<string, { submissionId: string }> }>(
    "ines",
    "assignments.getSubmittedAssignment",
    { assignmentId },
  );
  const submissionId = Object.values(work.blobs)[0]?.submissionId ?? "";
  const { taskId } = await demo.call<{ taskId: string }>("ines", "ai-grading.openTask", {
    courseId,
    workId: assignmentId,
  });
  const threads = await demo.call<{ items: { threadId: string }[] }>("ines", "forum.listThreads", {
    courseId,
  });
  const discussions = await demo.call<typeof threads>("ines", "forum.listThreads", {
    courseId,
    kind: "discussion",
    order: "recent",
  });
  const cases = await demo.call<{ items: { caseId: string }[] }>("ines", "moderation.listCases", {
    courseId,
  });
  const announced = await demo.call<{ items: { announcementId: string }[] }>(
    "ines",
    "courses.listAnnouncements",
    { courseId },
  );
  const { items: found } = await demo.call<{ items: { id: string }[] }>("rowan", "identity.listPeople", {
    search: "mira",
  });
  const { providerId } = await demo.call<{ providerId: string }>("rowan", "sso.addProvider", {
    preset: "oidc",
  });
  const personId = found[0]?.id ?? "";
  const { items: others } = await demo.call<{ items: { id: string }[] }>("rowan", "identity.listPeople", {
    search: "jonas",
  });
  const otherId = others[0]?.id ?? "";
  const { websiteId, pageId } = await libraryWebsite(demo);
  const at = `/courses/${courseId}`;
  const materialAt = (title: string) =>
    `${at}/materials/${contents.items.find((each) => each.title === title)?.materialId}`;
  return [
    { name: "sign-in", who: null, path: "/sign-in" },
    { name: "sign-up", who: null, path: "/sign-up" },
    { name: "set-up", who: null, path: "/set-up#spent" },
    { name: "invitation", who: null, path: "/invitation#spent" },
    { name: "sso-start", who: null, path: "/sso/start?provider=removed" },
    { name: "sso-finish", who: null, path: "/sso/finish#ended" },
    { name: "authorize-cli", who: null, path: "/oauth/authorize" },
    { name: "authorize-assistant", who: "ines", path: await assistantRequest(demo) },
    { name: "forgot-password", who: null, path: "/forgot-password" },
    { name: "reset-password", who: null, path: "/reset-password#spent" },
    { name: "confirm-address", who: null, path: "/confirm-address#spent" },
    { name: "people-import", who: "rowan", path: "/people/imports" },
    { name: "person", who: "rowan", path: `/people/${personId}` },
    { name: "merge-choose", who: "rowan", path: `/people/${personId}/merge` },
    { name: "merge-preview", who: "rowan", path: `/people/${personId}/merge?other=${otherId}` },
    { name: "home-student", who: "mira", path: "/" },
    { name: "home-instructor", who: "ines", path: "/" },
    { name: "home-admin", who: "rowan", path: "/" },
    { name: "offline", who: "mira", path: "/offline" },
    { name: "share", who: "mira", path: "/share" },
    { name: "courses", who: "mira", path: "/courses" },
    { name: "course-settings", who: "ines", path: `${at}/settings` },
    { name: "course-copy", who: "ines", path: `${at}/copy` },
    { name: "terms", who: "rowan", path: "/terms" },
    { name: "trash", who: "ines", path: "/trash" },
    { name: "storage", who: "rowan", path: "/storage" },
    { name: "courses-admin", who: "rowan", path: "/courses" },
    { name: "course-home-instructor", who: "ines", path: `${at}/home` },
    { name: "course-home-student", who: "mira", path: `${at}/home` },
    { name: "contents-instructor", who: "ines", path: at },
    { name: "contents-student", who: "mira", path: at },
    { name: "reading", who: "ines", path: `${at}/reading` },
    { name: "material", who: "mira", path: `${at}/materials/${contents.items[0]?.materialId}#page=2` },
    { name: "material-locked", who: "mira", path: materialAt("Writing your report") },
    { name: "material-document", who: "ines", path: materialAt("Writing your report") },
    { name: "material-text", who: "ines", path: `${materialAt("Writing your report")}/text` },
    { name: "material-slides", who: "mira", path: materialAt("Five questions to a star") },
    { name: "material-sheet", who: "mira", path: materialAt("Shadow lengths of last year") },
    { name: "material-image", who: "mira", path: materialAt("Orion") },
    { name: "material-recording", who: "mira", path: materialAt("A shadow through the day") },
    { name: "captions", who: "ines", path: `${materialAt("A shadow through the day")}/captions` },
    { name: "websites", who: "ines", path: `${at}/websites` },
    { name: "website", who: "ines", path: `/library/${websiteId}` },
    { name: "web-page", who: "ines", path: `/library/pages/${pageId}` },
    { name: "library", who: "ines", path: "/library" },
    { name: "announcements", who: "ines", path: `${at}/announcements` },
    { name: "announcements-student", who: "mira", path: `${at}/announcements` },
    { name: "announcement", who: "mira", path: `${at}/announcements/${announced.items[0]?.announcementId}` },
    { name: "work-instructor", who: "ines", path: `${at}/work` },
    { name: "work-student", who: "mira", path: `${at}/work` },
    { name: "work-more-time", who: "ines", path: `${at}/work/more-time` },
    { name: "work-dates", who: "ines", path: `${at}/work/dates` },
    { name: "work-trash", who: "ines", path: `${at}/work/trash` },
    { name: "assignment-to-do", who: "mira", path: `${at}/assignments/${unsubmittedId}` },
    { name: "assignment-graded", who: "mira", path: `${at}/assignments/${assignmentId}` },
    { name: "assignment-overview", who: "ines", path: `${at}/assignments/${assignmentId}` },
    ...["settings", "grading", "statistics"].map(
      (tab) =>
        ({
          name: `assignment-${tab}`,
          who: "ines",
          path: `${at}/assignments/${assignmentId}/${tab}`,
        }) as const,
    ),
    { name: "assignment-notes", who: "mira", path: `${at}/assignments/${assignmentId}/notes` },
    { name: "submissions", who: "ines", path: `${at}/assignments/${assignmentId}/submissions` },
    { name: "peer-review", who: "ines", path: `${at}/assignments/${assignmentId}/peer-review` },
    { name: "rubric", who: "ines", path: `${at}/assignments/${assignmentId}/rubric` },
    {
      name: "grade",
      who: "ines",
      path: `${at}/assignments/${assignmentId}/grade?submission=${submissionId}`,
    },
    { name: "ai-grading", who: "ines", path: `${at}/ai-grading/${taskId}` },
    { name: "proposals-answer", who: "ines", path: `${at}/ai-grading/${taskId}/grade/${submissionId}` },
    { name: "similar-answers", who: "ines", path: `${at}/ai-grading/${taskId}/groups` },
    { name: "proposals-mistakes", who: "ines", path: `${at}/ai-grading/${taskId}/mistakes` },
    { name: "proposals-similarity", who: "ines", path: `${at}/ai-grading/${taskId}/similarity` },
    ...(await quizPagesOf(demo, courseId)),
    { name: "survey-editor", who: "ines", path: `${await surveyPath(false)}/settings` },
    { name: "survey", who: "mira", path: await surveyPath(true) },
    { name: "live-classes", who: "ines", path: `${at}/live-classes` },
    { name: "class-lobby", who: "mira", path: liveClass },
    { name: "class-afterward", who: "ines", path: pastClass },
    { name: "games", who: "mira", path: "/games" },
    { name: "game-lobby", who: "ines", path: `${at}/quizzes/games/${liveGame}` },
    { name: "game-report", who: "ines", path: `${at}/quizzes/games/${homeworkGame}` },
    { name: "game-student", who: "mira", path: `${at}/quizzes/games/${homeworkGame}` },
    { name: "grades-student", who: "mira", path: `${at}/grades` },
    { name: "grades-instructor", who: "ines", path: `${at}/grades` },
    { name: "progress-student", who: "mira", path: `${at}/progress` },
    { name: "progress-instructor", who: "ines", path: `${at}/progress` },
    { name: "progress-students", who: "ines", path: `${at}/progress?view=students` },
    { name: "catalog", who: "rowan", path: "/catalog" },
    { name: "catalog-listing", who: "ines", path: `${at}/catalog` },
    { name: "progress-of-student", who: "ines", path: `${at}/progress/${personId}` },
    { name: "final-grades", who: "ines", path: `${at}/grades/final` },
    { name: "grading-scheme", who: "ines", path: `${at}/grades/scheme` },
    { name: "forum-instructor", who: "ines", path: `${at}/forum` },
    { name: "forum-student", who: "jonas", path: `${at}/forum` },
    { name: "forum-poll", who: "lena", path: `${at}/forum/${discussions.items[1]?.threadId}` },
    { name: "forum-discussion", who: "mira", path: `${at}/forum/${discussions.items[0]?.threadId}` },
    { name: "forum-start-discussion", who: "ines", path: `${at}/forum/discuss` },
    { name: "forum-health", who: "ines", path: `${at}/moderation#trends` },
    { name: "moderation", who: "ines", path: `${at}/moderation` },
    { name: "moderation-case", who: "ines", path: `${at}/moderation/${cases.items[0]?.caseId}` },
    { name: "thread", who: "ines", path: `${at}/forum/${threads.items[0]?.threadId}` },
    {
      name: "ask",
      who: "mira",
      path: `${at}/forum/new?materialId=${contents.items[0]?.materialId}&page=2`,
    },
    { name: "skills-of-student", who: "ines", path: `${at}/skills?student=${personId}` },
    { name: "course-imports", who: "ines", path: `${at}/imports` },
    { name: "slides", who: "ines", path: `${at}/slides` },
    { name: "deck-new", who: "ines", path: `${at}/slides/new` },
    { name: "deck-outline", who: "ines", path: `${at}/slides/${outline}` },
    { name: "deck-slides", who: "ines", path: `${at}/slides/${deck}` },
    { name: "deck-presenter", who: "ines", path: `${at}/slides/${deck}/present` },
    { name: "guide-instructor", who: "ines", path: `${at}/guide` },
    { name: "practice", who: "mira", path: `${at}/practice` },
    { name: "problem-sheets", who: "ines", path: `${at}/guide#sheets` },
    ...(await paperExamPagesOf(demo, courseId)),
    ...(await autograderPagesOf(demo, courseId)),
    { name: "practice-round", who: "mira", path: `${at}/practice/rounds/${roundId}` },
    { name: "practice-cards", who: "mira", path: `${at}/practice/cards` },
    { name: "guide-bank", who: "ines", path: `${at}/guide#bank` },
    { name: "goals", who: "mira", path: "/goals" },
    { name: "tutor-insights", who: "ines", path: `${at}/tutor/insights` },
    { name: "tutor-answers", who: "mira", path: `${at}/tutor/answers` },
    { name: "tutor-answer", who: "ines", path: `${at}/tutor/answers/${answers.items[0]?.courseAnswerId}` },
    { name: "chat", who: "mira", path: `${at}/chat/${roomId}` },
    { name: "chat-settings", who: "rowan", path: "/chat-settings" },
    { name: "tutor-school-rules", who: "rowan", path: "/tutor-rules" },
    { name: "tutor", who: "mira", path: `${at}/tutor` },
    { name: "calendar-student", who: "mira", path: "/calendar" },
    { name: "calendar-instructor", who: "ines", path: "/calendar" },
    { name: "join", who: "jonas", path: "/join" },
    { name: "forum-all", who: "ines", path: "/forum" },
    { name: "search", who: "mira", path: "/search?q=shadow" },
    { name: "search-empty", who: "ines", path: "/search" },
    { name: "notifications", who: "mira", path: "/notifications" },
    { name: "notification-preferences", who: "mira", path: "/notifications/preferences" },
    { name: "unsubscribe", who: null, path: "/unsubscribe#spent" },
    { name: "people-of-course", who: "ines", path: `${at}/people` },
    { name: "roster-import", who: "ines", path: `${at}/people/imports` },
    { name: "join-qr", who: "ines", path: `${at}/qr` },
    { name: "groups-instructor", who: "ines", path: `${at}/groups` },
    { name: "groups-student", who: "mira", path: `${at}/groups` },
    { name: "enroll", who: null, path: "/enroll#spent" },
    { name: "generate", who: "ines", path: `${at}/question-bank/generate` },
    { name: "bank", who: "ines", path: `/courses/${courseId}/question-bank` },
    { name: "bank-import", who: "ines", path: `/courses/${courseId}/question-bank/imports` },
    { name: "bank-export", who: "ines", path: `/courses/${courseId}/question-bank/export` },
    { name: "bank-new", who: "ines", path: `/courses/${courseId}/question-bank/new` },
    { name: "observer-home", who: "kofi", path: "/" },
    { name: "observed-student", who: "kofi", path: `/students/${personId}` },
    { name: "observed-course", who: "kofi", path: `/students/${personId}/courses/${courseId}` },
    { name: "account", who: "mira", path: "/account" },
    { name: "privacy", who: "mira", path: "/privacy" },
    { name: "privacy-of-person", who: "rowan", path: `/privacy/${personId}` },
    { name: "privacy-school", who: "rowan", path: "/school-privacy" },
    { name: "account-observer", who: "kofi", path: "/account" },
    { name: "people", who: "rowan", path: "/people" },
    { name: "school", who: "rowan", path: "/school" },
    { name: "jobs", who: "rowan", path: "/jobs" },
    { name: "backups", who: "rowan", path: "/backups" },
    { name: "audit", who: "rowan", path: "/audit" },
    { name: "audit-narrowed", who: "rowan", path: `/audit?about=${personId}&outcome=done` },
    { name: "access", who: "ines", path: `/access?kind=assignment&id=${assignmentId}` },
    {
      name: "access-person",
      who: "rowan",
      path: `/access?kind=material&id=${contents.items[0]?.materialId}&person=${personId}`,
    },
    { name: "access-empty", who: "rowan", path: "/access" },
    { name: "predictions", who: "rowan", path: "/predictions" },
    { name: "lti", who: "rowan", path: "/integrations/lti" },
    { name: "rosters", who: "rowan", path: "/integrations/rosters" },
    { name: "webhooks", who: "rowan", path: "/integrations/webhooks" },
    { name: "lti-launch", who: null, path: "/launch#spent" },
    { name: "lti-connections", who: "ines", path: `${at}/connections` },
    { name: "identity-providers", who: "rowan", path: "/integrations/sign-in" },
    { name: "identity-provider", who: "rowan", path: `/integrations/sign-in/${providerId}` },
    { name: "language-models", who: "rowan", path: "/language-models" },
    { name: "cluster", who: "rowan", path: "/cluster" },
    { name: "not-found", who: "mira", path: "/nowhere" },
  ];
}

/** In the library, where it changes no other page. It's only added once. */
async function libraryWebsite(demo: Demo): Promise<{ websiteId: string; pageId: string }> {
  type Listed<Item> = { items: Item[] };
  const [website] = (await demo.call<Listed<{ websiteId: string }>>("ines", "websites.listWebsites", {}))
    .items;
  const sample = {
    courseId: "",
    title: "Why there are tides",
    text: "The Moon pulls at the sea.",
    number: 1,
  };
  if (website === undefined) return addSampleWebsite(demo.kernel, { ...sample, now: Date.now() });
  const { websiteId } = website;
  const pages = await demo.call<Listed<{ pageId: string }>>("ines", "websites.listWebPages", { websiteId });
  return { websiteId, pageId: pages.items[0]?.pageId ?? "" };
}

/** The address at which a hosted assistant asks to connect. */
async function assistantRequest({ url }: Demo): Promise<string> {
  const redirect = "https://helper.example/callback";
  const body = JSON.stringify({ client_name: "Helper", redirect_uris: [redirect] });
  const { client_id } = (await (await fetch(`${url}/oauth/register`, { method: "POST", body })).json()) as {
    client_id: string;
  };
  const query = { client_id, redirect_uri: redirect, response_type: "code", code_challenge_method: "S256" };
  return `/oauth/authorize?${new URLSearchParams(query)}`;
}
