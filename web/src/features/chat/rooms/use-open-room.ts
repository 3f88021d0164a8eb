import { useNavigate } from "@tanstack/react-router";
import type { CommandInput } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { useCourse } from "../../../shared/course/course-context.ts";
import { reasonOf, toast } from "../../../ui/toast.tsx";

/** Goes to the room of the course, a group or a person. It's created the first time. */
export function useOpenRoom(): (whose: Omit<CommandInput<"chat.openRoom">, "courseId">) => void {
  const { courseId } = useCourse();
  const { run } = useCommand("chat.openRoom");
  const navigate = useNavigate();
  return (whose) => {
    run({ courseId, ...whose }).then(
      ({ roomId }) => navigate({ to: "/courses/$courseId/chat/$roomId", params: { courseId, roomId } }),
      (error: unknown) => toast(reasonOf(error)),
    );
  };
}
