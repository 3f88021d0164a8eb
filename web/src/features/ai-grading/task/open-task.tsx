/** The buttons on a grading page that lead to groups of similar answers, and to grading with AI. */
import { useRouter } from "@tanstack/react-router";
import type { CommandInput } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { IfOpen, UnlessLimited } from "../../../shared/course/if-open.tsx";
import { Button } from "../../../ui/button.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { useHasChatModel } from "../../language-models/get-course-model.tsx";
import { groupsPath, taskPath } from "./task.ts";
import "../messages.ts";

type Work = CommandInput<"ai-grading.openTask">;

function useOpenTask(work: Work) {
  const router = useRouter();
  const { run, isPending } = useCommand("ai-grading.openTask");
  const open = (pathOf: typeof taskPath) =>
    run(work).then(
      ({ taskId }) => router.history.push(pathOf({ courseId: work.courseId, taskId })),
      (error: Error) => toast(text("ai.openFailed", { reason: error.message })),
    );
  return { open, isPending };
}

export function GradeWithAi(work: Work) {
  const { open, isPending } = useOpenTask(work);
  return (
    <IfOpen>
      <UnlessLimited>
        <Button isDisabled={isPending} onPress={() => void open(groupsPath)}>
          {text("ai.group.title")}
        </Button>
        <Button isDisabled={isPending} onPress={() => void open(taskPath)}>
          {text("ai.title")}
        </Button>
      </UnlessLimited>
    </IfOpen>
  );
}

/** For a question on paper, where nothing works without a model that reads it. `children` name the question. */
export function GradeHandwriting({ work, children }: { readonly work: Work; readonly children: string }) {
  const { open, isPending } = useOpenTask(work);
  if (!useHasChatModel(work.courseId, "read_handwriting")) return null;
  return (
    <IfOpen>
      <UnlessLimited>
        <Button isDisabled={isPending} onPress={() => void open(taskPath)}>
          {text("ai.title")} <span className="visually-hidden">{children}</span>
        </Button>
      </UnlessLimited>
    </IfOpen>
  );
}
