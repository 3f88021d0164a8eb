/** The model or web search that the school uses: what it is, where text goes, and how to stop using it. */
import { type ReactNode, useState } from "react";
import { useCommand } from "../../client/data.ts";
import { Button } from "../../ui/button.tsx";
import { ConfirmDialog } from "../../ui/dialog.tsx";
import { Badge } from "../../ui/elements.tsx";
import { Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import "./messages.ts";
import type { Server, Settings } from "./set-server.tsx";

interface ServerCardProps {
  readonly name: string;
  readonly detail: string;
  readonly isHosted: boolean;
  readonly rules: Settings["rules"];
  readonly actions: ReactNode;
  readonly children?: ReactNode;
}

export function ServerCard({ name, detail, isHosted, rules, actions, children }: ServerCardProps) {
  const isRefused = rules.consent === "none" || (rules.consent === "school" && isHosted);
  return (
    <div className="card stack">
      <div className="row row-apart">
        <div className="stack-tight model-text">
          <p className="item-title">
            {name}{" "}
            <Badge tone={isHosted ? "warm" : "good"}>
              {text(isHosted ? "language-models.leaves" : "language-models.stays")}
            </Badge>
          </p>
          <p className="soft">{detail}</p>
        </div>
        <div className="row">{actions}</div>
      </div>
      {isRefused && <Notice tone="warm" title={text("language-models.refused")} />}
      {children}
    </div>
  );
}

export function RemoveServerButton({ kind, name, hasKey }: Pick<Server, "kind" | "name" | "hasKey">) {
  const [isOpen, setOpen] = useState(false);
  const remove = useCommand("language-models.removeServer");
  return (
    <>
      <Button look="quiet" onPress={() => setOpen(true)}>
        {text(`language-models.${kind}.remove`)}
      </Button>
      <ConfirmDialog
        title={text("language-models.stopTitle", { name })}
        isOpen={isOpen}
        onClose={() => setOpen(false)}
        confirmLabel={text(`language-models.${kind}.remove`)}
        cancelLabel={text("cancel")}
        isDanger
        onConfirm={async (key) => {
          await remove.run({ kind }, key);
          toast(text(`language-models.${kind}.removed`));
        }}
      >
        <p>
          {text(`language-models.${kind}.removeText`)} {hasKey && text("language-models.removeKey")}
        </p>
      </ConfirmDialog>
    </>
  );
}
