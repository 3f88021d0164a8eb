/** What an extension gives, with a menu to change or remove it. */
import { type ReactNode, useState } from "react";
import type { Extension } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { useCourse } from "../../../shared/course/course-context.ts";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { dateTimeIn } from "../../../shared/dates/course-dates.ts";
import { pointsText } from "../../../shared/numbers.ts";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { inOneLine } from "../../../ui/list-text.ts";
import { Menu } from "../../../ui/menu.tsx";
import { text } from "../../../ui/text.ts";
import "../staff-messages.ts";

interface ExtensionRowProps {
  readonly extension: Extension;
  readonly onEdit: () => void;
  /** Whose it is. */
  readonly children: ReactNode;
}

export function ExtensionRow({ extension, onEdit, children }: ExtensionRowProps) {
  const { timeZone } = useCourse();
  const remove = useCommand("activities.removeExtension");
  const [isRemoving, setRemoving] = useState(false);
  const { extensionId, name, activityId, activityTitle, reason } = extension;
  return (
    <li className="work-row">
      <div className="grow">
        {children}
        <p>{activityId === null ? text("extensions.wholeCourse") : activityTitle}</p>
        <p className="faint">{givenText(extension, timeZone) || text("extensions.overtaken")}</p>
        {reason !== "" && <p className="faint preserve">{reason}</p>}
      </div>
      <IfOpen>
        <Menu
          label={text("actionsFor", { name })}
          actions={[
            { id: "edit", label: text("edit"), run: onEdit },
            { id: "remove", label: text("remove"), isDangerous: true, run: () => setRemoving(true) },
          ]}
        />
      </IfOpen>
      <ConfirmDialog
        title={text("extensions.removeTitle", { name })}
        isOpen={isRemoving}
        onClose={() => setRemoving(false)}
        confirmLabel={text("remove")}
        cancelLabel={text("cancel")}
        isDanger
        onConfirm={async (key) => void (await remove.run({ extensionId }, key))}
      >
        <p>{text("extensions.removeHint")}</p>
      </ConfirmDialog>
    </li>
  );
}

function givenText(extension: Extension, timeZone: string): string {
  const { timeFactor, extraMinutes, extraAttempts, extraLateDays } = extension;
  const dates = (["opensAt", "dueAt", "closesAt"] as const).map((name) => {
    const at = extension[name];
    return at !== null && text(`work.${name}`, { when: dateTimeIn(at, timeZone) });
  });
  return inOneLine(
    ...dates,
    timeFactor !== null && text("extensions.factorOf", { factor: pointsText(timeFactor) }),
    extraMinutes > 0 && text("extensions.minutesOf", { count: extraMinutes }),
    extraAttempts > 0 && text("extensions.attemptsOf", { count: extraAttempts }),
    extraLateDays > 0 && text("extensions.lateDaysOf", { count: extraLateDays }),
  );
}
