import { useRead } from "../../data.ts";

/** Why search and the tutor can't read a file, by the id of its material. Only instructors can ask. */
export function useIndexingProblems(courseId: string, mayTeach: boolean): ReadonlyMap<string, string> {
  const index = useRead("search.getCourseIndex", { courseId, kind: "material" }, { enabled: mayTeach });
  return new Map(
    index.data?.sources.flatMap(({ sourceId, problem }) => (problem === null ? [] : [[sourceId, problem]])),
  );
}
