/** What the web app reads and watches on a student's common pages. `web/test/navigation/crowd.test.ts` compares this with a browser. */
import { comingWeek } from "../../web/src/features/calendar/coming-week.ts";
import { contentsPaging } from "../../web/src/shared/course/contents-paging.ts";

export interface Read {
  readonly read: string;
  readonly input: Readonly<Record<string, string | number | boolean>>;
}

export interface Page {
  /** With those of the frame. In a new tab, they are one request if the page has a head start. */
  readonly first: readonly Read[];
  /** Those that wait for an answer, or for the page to be drawn. */
  readonly later: readonly Read[];
  /** Those that are loaded, but not watched. */
  readonly unwatched: readonly Read[];
  /** Those that only the page of an older version loads and watches, after its first ones. */
  readonly dropped: readonly Read[];
}

const reads = (input: Read["input"], ...names: string[]): Read[] => names.map((read) => ({ read, input }));

function page({ first = [], later = [], unwatched = [], dropped = [] }: Partial<Page>): Page {
  const frame = reads(
    {},
    "identity.whoAmI",
    "identity.getSchool",
    "courses.listCourses",
    "notifications.countNotifications",
    "cluster.getLeader",
  );
  return { first: [...first, ...frame], later, unwatched, dropped };
}

const courseHeader = (courseId: string) =>
  reads({ courseId }, "courses.getCourse", "courses.listFilledParts", "courses.countUnreadAnnouncements");
/** What the page of every kind of work reads. */
const workHeader = (courseId: string, activityId: string) => [
  ...courseHeader(courseId),
  ...reads({ activityId }, "activities.getActivity"),
  ...reads({ courseId }, "tutor.listWorkModes"),
];
const outline = (courseId: string) =>
  reads({ courseId }, "courses.getOutline", "materials.listPlacedAssignments", "materials.listActivities");
const contents = (courseId: string) => reads({ courseId, ...contentsPaging }, "materials.getCourseContents");

export const pages = {
  home: () =>
    page({
      first: [
        ...reads({}, "progress.getToday", "practice.getNextStep", "progress.listObservedStudents"),
        ...reads(comingWeek(), "calendar.getCalendar"),
      ],
    }),
  course: (courseId: string) =>
    page({ first: [...courseHeader(courseId), ...outline(courseId), ...contents(courseId)] }),
  material: (courseId: string, materialId: string) =>
    page({
      first: [
        ...courseHeader(courseId),
        ...outline(courseId),
        ...reads({ materialId }, "materials.getMaterial"),
      ],
      unwatched: [
        ...contents(courseId),
        ...reads({ materialId, revision: 1 }, "materials.getCourseMaterial"),
      ],
    }),
  assignment: (courseId: string, assignmentId: string) =>
    page({
      first: [
        ...workHeader(courseId, assignmentId),
        ...reads({ assignmentId }, "assignments.getAssignment", "assignments.getRubric"),
      ],
      later: reads({ assignmentId }, "assignments.getMySubmission"),
      dropped: reads({ courseId }, "grades.getStudentGrades"),
    }),
  /** As an instructor sees it. */
  gradebook: (courseId: string, firstRows: Read["input"] = { firstLimit: 25 }) =>
    page({
      first: courseHeader(courseId),
      later: [
        ...reads({ courseId }, "grades.getGradebook", "courses.listGroupSets"),
        ...reads({ courseId, search: "", ...firstRows }, "grades.listGradebookRows"),
      ],
    }),
  /** Before an attempt. */
  quiz: (courseId: string, quizId: string) =>
    page({
      first: [
        ...workHeader(courseId, quizId),
        ...reads({ quizId }, "quizzes.getQuiz", "quizzes.getMyAttempts"),
      ],
    }),
  /** Only the tab that holds the attempt also loads its questions. */
  attempt: (courseId: string, held: { readonly attemptId: string; readonly tab: string }) =>
    page({
      first: [...courseHeader(courseId), ...reads(held, "quizzes.getAttemptStatus")],
    }),
  tutor: (courseId: string) =>
    page({
      first: [
        ...courseHeader(courseId),
        ...reads({ courseId }, "tutor.getTutorStatus", "tutor.listConversations"),
      ],
      later: reads({}, "language-models.getConsent"),
    }),
};

/** The same page in a version that had no batches, and no stable pages either. */
export function beforeBatches(page: Page): Page {
  const older = ({ read, input: { stablePages: _, ...input } }: Read) => ({ read, input });
  return { ...page, first: page.first.map(older), unwatched: page.unwatched.map(older) };
}

/** Reads that a version which we compare with may not have. */
const newerReads = ["activities.getActivity"];
const missingByUrl = new Map<string, Promise<string[]>>();

/** The page as the version at `url` has it, without the reads that it doesn't know. */
export async function servedBy(url: string, page: Page): Promise<Page> {
  const ifMissing = async (read: string) =>
    (await fetch(url + addressOf({ read, input: {} }), { method: "HEAD" })).status === 404 ? read : "";
  const asked = missingByUrl.get(url) ?? Promise.all(newerReads.map(ifMissing));
  missingByUrl.set(url, asked);
  const missing = await asked;
  const served = (all: readonly Read[]) => all.filter(({ read }) => !missing.includes(read));
  const dropped = (await contractHas(url, "isAdjusted")) ? [] : page.dropped;
  return { ...page, first: served(page.first), later: served([...page.later, ...dropped]), dropped: [] };
}

const fieldsByUrl = new Map<string, Promise<boolean>>();

/** Whether the API of the version at `url` has a field with this name. */
export function contractHas(url: string, field: string): Promise<boolean> {
  const ask = async () => (await (await fetch(`${url}/api/v1/openapi.json`)).text()).includes(`"${field}"`);
  const answer = fieldsByUrl.get(`${url} ${field}`) ?? ask();
  fieldsByUrl.set(`${url} ${field}`, answer);
  return answer;
}

/** The address of an operation, with the input of a read. */
export function addressOf({ read, input }: Read): string {
  const path = read.replace(".", "/").replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
  const query = Object.entries(input).map(([name, value]) => `${name}=${value}`);
  return `/api/v1/${path}${query.length === 0 ? "" : "?"}${query.sort().join("&")}`;
}
