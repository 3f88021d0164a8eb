/** Adding, changing and deleting notes, on pages and on code alike. */
import { useParams } from "@tanstack/react-router";
import { useMe } from "../../../app/frame/me.ts";
import { useRead } from "../../../client/data.ts";
import { useKeys } from "../../../shared/grading/keys.ts";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import type { Annotation, Shape, Target } from "./annotation.ts";
import { enqueue } from "./unsent-changes.ts";
import "./messages.ts";

/** What someone who may annotate `target` can do with its notes. Every edit is kept in the browser until it's sent. */
export function useNoteEdits(target: Target) {
  const { person } = useMe();
  const { courseId = "", assignmentId = "" } = useParams({ strict: false });
  const mayManage = useRead("courses.getCourse", { courseId }).data?.mayManage === true;
  const isOwn = ({ author }: Annotation) => author.personId === person.id;
  const edit = (annotation: Annotation, isRemoval: boolean) =>
    enqueue({ assignmentId, ...target, annotation, isRemoval });
  return {
    isOwn,
    mayRemove: (annotation: Annotation) => isOwn(annotation) || mayManage,
    save: (annotation: Annotation) => edit(annotation, false),
    /** Returns the id of the new note. */
    create(sha256: string, shape: Shape): string {
      const annotationId = crypto.randomUUID();
      const author = { personId: person.id, name: person.name };
      edit({ annotationId, sha256, shape, comment: "", author }, false);
      return annotationId;
    },
    remove(annotation: Annotation) {
      edit(annotation, true);
      toast(text("notes.removed"), isOwn(annotation) ? () => edit(annotation, false) : undefined);
    },
    removeIfBlank(annotation: Annotation | undefined) {
      if (annotation?.shape.kind === "comment" && annotation.comment.trim() === "") edit(annotation, true);
    },
  };
}

/** Alt+N. Null where no note can be added. */
export function useAddNoteKey(onPress: (() => void) | null): void {
  useKeys((event) => {
    // On a Mac, Option+N starts a letter such as ñ, so there it takes Control too.
    if (onPress === null || event.code !== "KeyN" || !event.altKey || event.key === "Dead") return;
    if (event.getModifierState("AltGraph")) return;
    event.preventDefault();
    onPress();
  });
}
