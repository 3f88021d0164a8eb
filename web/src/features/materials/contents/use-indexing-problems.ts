import { useRead } from "../../../client/data.ts";

export interface FileProblem {
  readonly message: string;
  /** True if the file couldn't be read at all. False if it was read, but perhaps wrongly. */
  readonly hasFailed: boolean;
}

/** What keeps search and the tutor from reading a file well, by the id of its material. Only instructors can ask. */
export function useIndexingProblems(courseId: string, mayTeach: boolean): ReadonlyMap<string, FileProblem> {
  const index = useRead("search.getCourseIndex", { courseId, kind: "material" }, { enabled: mayTeach });
  return new Map(
    index.data?.sources.flatMap(({ sourceId, problem, state }) =>
      problem === null ? [] : [[sourceId, { message: problem, hasFailed: state === "failed" }]],
    ),
  );
}
