/** An admin agrees to the cost of having the chat model write down each new page with formulas. */
import { useCommand } from "../../client/data.ts";
import { Button } from "../../ui/button.tsx";
import { ErrorNotice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { moneyText } from "./amounts.ts";
import "./messages.ts";
import type { Settings } from "./set-server.tsx";

export function ReadNewPages({ rules, pagesCost }: Pick<Settings, "rules" | "pagesCost">) {
  const { run, error, isPending } = useCommand("language-models.updateRules");
  const state = rules.readsNewPages ? "on" : "off";
  return (
    <>
      <div className="row row-apart">
        <div className="stack-tight prose">
          <h3>{text("language-models.pages.title")}</h3>
          <p className="soft" role="status">
            {text(`language-models.pages.${state}`)}{" "}
            {pagesCost > 0 &&
              text("language-models.pages.cost", { cost: moneyText(pagesCost, rules.currency) })}
          </p>
        </div>
        <Button
          isPending={isPending}
          onPress={() => void run({ readsNewPages: state === "off" }).catch(() => null)}
        >
          {text(`language-models.pages.${state}.action`)}
        </Button>
      </div>
      <ErrorNotice error={error} />
    </>
  );
}
