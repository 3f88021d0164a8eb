/** The buttons on a grading page that lead to groups of similar answers, and to grading with AI. */
import { useRouter } from "@tanstack/react-router";
import type { CommandInput } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { IfOpen, UnlessLimited } from "../../../shared/course/if-open.tsx";
import { Button } from "../../../ui/button.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { groupsPath, taskPath } from "./task.ts";
import "../messages.ts";

export function GradeWithAi(work: CommandInput<"ai-grading.openTask">) {
  const router = useRouter();
  const { run, isPending } = useCommand("ai-grading.openTask");
  const open = (pathOf: typeof taskPath) =>
    run(work).then(
      ({ taskId }) => router.history.push(pathOf({ courseId: work.courseId, taskId })),
      (error: Error) => toast(text("ai.openFailed", { reason: error.message })),
    );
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
