/** Offers to count a duplicate in place of its original, for the students who would otherwise owe both. */
import { useCommand } from "../../../client/data.ts";
import type { Replaces } from "../../../shared/grading/replaces-field.tsx";
import { Button } from "../../../ui/button.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../staff-messages.ts";

interface MakeUpOfferProps {
  readonly activityId: string;
  readonly original: { readonly activityId: string; readonly title: string };
}

export function MakeUpOffer({ activityId, original }: MakeUpOfferProps) {
  const { run, isPending, error } = useCommand("activities.updateActivity");
  const decide = (replaces: Replaces) =>
    run({ activityId, replaces }).then(
      ({ title }) => toast(text("work.saved", { title })),
      // The error appears in the notice.
      () => {},
    );
  return (
    <Notice tone="warm" title={text("work.makeUp.ask", { title: original.title })}>
      <div className="stack-tight">
        <p>{text("work.makeUp.why")}</p>
        <ErrorNotice error={error} />
        <div className="row">
          <Button
            isDisabled={isPending}
            onPress={() => void decide({ rule: "make_up", activityIds: [original.activityId] })}
          >
            {text("work.makeUp.yes")}
          </Button>
          <Button isDisabled={isPending} onPress={() => void decide(null)}>
            {text("work.makeUp.no")}
          </Button>
        </div>
      </div>
    </Notice>
  );
}
