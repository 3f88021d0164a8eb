/** Says that results are locked, and lets an instructor unlock them. The command shows what changes, and asks first. */
import type { ReactNode } from "react";
import { useCommand } from "../../client/data.ts";
import { useCourse } from "../../shared/course/course-context.ts";
import { IfOpen } from "../../shared/course/if-open.tsx";
import { Button } from "../../ui/button.tsx";
import { ErrorNotice, Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import type { Row } from "./book.ts";
import "./calculation-messages.ts";

/** For all locked results of the course. Empty if there are none. */
export function LockedGrades({
  courseId,
  rows,
}: {
  readonly courseId: string;
  readonly rows: readonly Row[];
}) {
  const count = rows.reduce((sum, { cells }) => sum + cells.filter(({ lock }) => lock).length, 0);
  return (
    count > 0 && (
      <LockNotice of={{ courseId }} title={text("lock.some", { count })} label={text("lock.unlockAll")}>
        {text("lock.meaning")}
      </LockNotice>
    )
  );
}

interface LockNoticeProps {
  readonly of: { readonly courseId: string; readonly columnId?: string; readonly studentId?: string };
  readonly title: string;
  readonly label: string;
  readonly children: ReactNode;
  readonly onDone?: () => void;
}

export function LockNotice({ of, title, label, children, onDone }: LockNoticeProps) {
  const { run, isPending, error } = useCommand("grades.unlockGrades");
  const { mayManage } = useCourse();
  const unlock = () =>
    run(of).then(
      () => {
        toast(text("lock.unlocked"));
        onDone?.();
      },
      // The error appears in the notice.
      () => {},
    );
  return (
    <Notice title={title}>
      <p>{children}</p>
      <ErrorNotice error={error} />
      {mayManage && (
        <IfOpen>
          <div>
            <Button isDisabled={isPending} onPress={() => void unlock()}>
              {label}
            </Button>
          </div>
        </IfOpen>
      )}
    </Notice>
  );
}
