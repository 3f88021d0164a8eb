/** The button on a grading page that leads to grading with AI. */
import { useRouter } from "@tanstack/react-router";
import type { CommandInput } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { IfOpen, UnlessLimited } from "../../../shared/course/if-open.tsx";
import { Button } from "../../../ui/button.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { taskPath } from "./task.ts";
import "../messages.ts";

export function GradeWithAi(work: CommandInput<"ai-grading.openTask">) {
  const router = useRouter();
  const { run, isPending } = useCommand("ai-grading.openTask");
  const open = () =>
    run(work).then(
      ({ taskId }) => router.history.push(taskPath({ courseId: work.courseId, taskId })),
      (error: Error) => toast(text("ai.openFailed", { reason: error.message })),
    );
  return (
    <IfOpen>
      <UnlessLimited>
        <Button isPending={isPending} onPress={() => void open()}>
          {text("ai.title")}
        </Button>
      </UnlessLimited>
    </IfOpen>
  );
}
