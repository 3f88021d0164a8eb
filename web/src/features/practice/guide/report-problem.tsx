/** Says where a card or question comes from, and reports it with one tap. */
import { useState } from "react";
import { command } from "../../../client/client.ts";
import type { CommandInput } from "../../../client/contract.ts";
import { Button } from "../../../ui/button.tsx";
import { text } from "../../../ui/text.ts";
import { reasonOf, toast } from "../../../ui/toast.tsx";

interface ReportProps {
  readonly about: CommandInput<"practice.reportProblem">;
  /** Only a card can reach students without review. */
  readonly isAutomatic?: boolean;
}

export function ReportProblem({ about, isAutomatic = false }: ReportProps) {
  const [isSent, setSent] = useState(false);
  const send = () =>
    command("practice.reportProblem", about).then(
      () => setSent(true),
      (error: unknown) => toast(reasonOf(error)),
    );
  return (
    <div className="row row-apart" aria-live="polite">
      <span className="faint">{text(isAutomatic ? "practice.automatic" : "practice.checked")}</span>
      <Button look="quiet" icon={isSent ? "check" : "warn"} onPress={() => void send()}>
        {text(isSent ? "practice.reported" : "practice.report")}
      </Button>
    </div>
  );
}
