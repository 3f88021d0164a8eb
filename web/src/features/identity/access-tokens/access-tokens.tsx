/** Access tokens, which let programs act for a person. */
import { useState } from "react";
import { Paged } from "../../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../../client/contract.ts";
import { useCommand, usePages } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { DateTime, EmptyState } from "../../../ui/elements.tsx";
import { labelOf, locale, text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { CreateAccessTokenDialog } from "./create-access-token.tsx";

type AccessToken = ReadOutput<"identity.listAccessTokens">["items"][number];

export function AccessTokensSection() {
  const tokens = usePages("identity.listAccessTokens", {});
  const revoke = useCommand("identity.revokeAccessToken");
  const [chosen, setChosen] = useState<AccessToken | null>(null);
  const [isCreating, setCreating] = useState(false);

  async function end({ id }: AccessToken, key: string) {
    await revoke.run({ accessTokenId: id }, key);
    toast(text("tokens.revoked"));
  }

  return (
    <section className="section" aria-labelledby="access-tokens">
      <div className="row row-apart">
        <h2 id="access-tokens">{text("tokens.title")}</h2>
        <Button icon="plus" onPress={() => setCreating(true)}>
          {text("tokens.create")}
        </Button>
      </div>
      <p className="soft prose">{text("tokens.lead")}</p>
      <Paged of={tokens}>
        {(items) =>
          items.length === 0 ? (
            <EmptyState icon="key" title={text("tokens.none")} hint={text("tokens.noneHint")} />
          ) : (
            <ul className="list">
              {items.map((token) => (
                <li key={token.id}>
                  <TokenFacts token={token} />
                  <Button
                    onPress={() => setChosen(token)}
                    aria-label={text("tokens.revokeOf", { name: token.name })}
                  >
                    {text("tokens.revoke")}
                  </Button>
                </li>
              ))}
            </ul>
          )
        }
      </Paged>
      <CreateAccessTokenDialog isOpen={isCreating} onClose={() => setCreating(false)} />
      {chosen !== null && (
        <ConfirmDialog
          title={text("tokens.revokeTitle")}
          confirmLabel={text("tokens.revoke")}
          cancelLabel={text("cancel")}
          isDanger
          isOpen
          onClose={() => setChosen(null)}
          onConfirm={(key) => end(chosen, key)}
        >
          <p>{text("tokens.revokeText", { name: chosen.name })}</p>
        </ConfirmDialog>
      )}
    </section>
  );
}

/** Empty if the token can do everything that its owner can. */
function TokenLimits({ token: { readOnly, areas, courseIds, assistant } }: { readonly token: AccessToken }) {
  const named = areas.map((area) => labelOf(`tokens.area.${area}`));
  const limits = [
    ...(assistant === null ? [] : [text("assistant.label")]),
    ...(assistant?.host ? [assistant.host] : []),
    ...(readOnly ? [text("tokens.readOnly")] : []),
    ...(areas.length === 0
      ? []
      : [text("tokens.onlyAreas", { areas: new Intl.ListFormat(locale).format(named) })]),
    ...(courseIds.length === 0 ? [] : [text("tokens.onlyCourses", { count: courseIds.length })]),
    ...(assistant?.readsUnpublished ? [text("assistant.unpublished")] : []),
    ...(assistant?.readsExams ? [text("assistant.exams")] : []),
  ];
  return limits.length === 0 ? null : <p className="soft">{limits.join(" · ")}</p>;
}

function TokenFacts({ token }: { readonly token: AccessToken }) {
  return (
    <div className="grow stack-tight">
      <div className="row">
        <span className="item-title">{token.name}</span>
        <span className="mono">{text("tokens.lastFour", { lastFour: token.lastFour })}</span>
      </div>
      <TokenLimits token={token} />
      <p className="faint row">
        <span>
          {text("tokens.created")} <DateTime at={token.createdAt} dateOnly />
        </span>
        <span>
          {token.seenAt === null ? (
            text("tokens.neverUsed")
          ) : (
            <>
              {text("tokens.seen")} <DateTime at={token.seenAt} />
            </>
          )}
        </span>
        <span>
          {text("tokens.expires")} <DateTime at={token.expiresAt} dateOnly />
        </span>
      </p>
    </div>
  );
}
