/** What a question is about: the course, a material, a page of it, or an assignment. */
import { Link } from "@tanstack/react-router";
import type { Thread } from "../../client/contract.ts";
import { useRead } from "../../client/data.ts";
import { Icon } from "../../ui/icon.tsx";
import { text } from "../../ui/text.ts";
import "./messages.ts";
import "./forum.css";

export interface ThreadSubject {
  readonly materialId?: string;
  readonly page?: number;
  readonly assignmentId?: string;
}

/** Reads the subject from the address. Ignores invalid page numbers. */
export function aboutFrom(search: Readonly<Record<string, unknown>>): ThreadSubject {
  const word = (value: unknown) => (value === undefined || value === null ? "" : String(value));
  const materialId = word(search.materialId);
  const assignmentId = word(search.assignmentId);
  const page = Number(word(search.page));
  if (materialId !== "") return { materialId, ...(Number.isSafeInteger(page) && page > 0 ? { page } : {}) };
  return assignmentId === "" ? {} : { assignmentId };
}

/** Empty until it's loaded. */
export function useSubjectTitle({ materialId, assignmentId }: ThreadSubject): string {
  const material = useRead("materials.getMaterial", materialId === undefined ? null : { materialId });
  const assignment = useRead(
    "assignments.getAssignment",
    assignmentId === undefined ? null : { assignmentId },
  );
  return material.data?.title ?? assignment.data?.title ?? "";
}

/** Links to the subject. Hidden if that's the whole course, or if the person can no longer see it. */
export function SubjectLink({ thread }: { readonly thread: Thread }) {
  const { courseId, materialId, page, assignmentId } = thread;
  const title = useSubjectTitle({
    ...(materialId === null ? {} : { materialId }),
    ...(assignmentId === null ? {} : { assignmentId }),
  });
  if (title === "") return null;
  if (materialId !== null)
    return (
      <p className="about">
        <Link
          to="/courses/$courseId/materials/$materialId"
          params={{ courseId, materialId }}
          {...(page === null ? {} : { hash: `page=${page}` })}
          className="row"
        >
          <Icon name="file" />
          {page === null ? text("thread.openMaterial", { title }) : text("thread.openPage", { title, page })}
        </Link>
      </p>
    );
  if (assignmentId === null) return null;
  return (
    <p className="about">
      <Link
        to="/courses/$courseId/assignments/$assignmentId/{-$section}"
        params={{ courseId, assignmentId }}
        className="row"
      >
        <Icon name="task" />
        {text("thread.openAssignment", { title })}
      </Link>
    </p>
  );
}
