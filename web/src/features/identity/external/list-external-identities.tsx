/** The accounts elsewhere that someone signs in with: on your own account page, and for admins on anyone's. */
import { useState } from "react";
import { useCommand, useRead } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { DateTime } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import "../messages.ts";

/** Leave out `personId` for your own. Shows nothing in a school without single sign-on. */
export function LinkedAccountsSection(whose: { readonly personId?: string }) {
  const links = useRead("identity.listExternalIdentities", whose).data?.items ?? [];
  const isOwn = whose.personId === undefined;
  const options = useRead("sso.listSignInOptions", {}, { enabled: isOwn }).data?.items ?? [];
  const unlink = useCommand("identity.unlinkExternalIdentity");
  const [chosen, setChosen] = useState<(typeof links)[number] | null>(null);
  const offered = isOwn ? options.filter(({ name }) => !links.some(({ label }) => label === name)) : [];
  if (links.length === 0 && offered.length === 0) return null;

  return (
    <section className="section" aria-labelledby="linked-accounts">
      <h2 id="linked-accounts">{text("linked.title")}</h2>
      <ul className="list">
        {links.map((link) => (
          <li key={link.id} className="row row-apart">
            <div className="grow">
              <p className="item-title">{link.label}</p>
              <p className="faint">
                {text(link.usedAt === null ? "linked.since" : "linked.used")}{" "}
                <DateTime at={link.usedAt ?? link.linkedAt} />
              </p>
            </div>
            <Button
              aria-label={text("linked.unlinkOf", { name: link.label })}
              onPress={() => setChosen(link)}
            >
              {text("linked.unlink")}
            </Button>
          </li>
        ))}
        {offered.map(({ providerId, name }) => (
          <li key={providerId} className="row row-apart">
            <div className="grow">
              <p className="item-title">{name}</p>
              <p className="faint">{text("linked.not")}</p>
            </div>
            <a
              className="button"
              data-look="plain"
              aria-label={text("linked.linkOf", { name })}
              href={`/sso/start?provider=${providerId}&link`}
            >
              {text("linked.link")}
            </a>
          </li>
        ))}
      </ul>
      {chosen !== null && (
        <ConfirmDialog
          title={text("linked.unlinkTitle", { name: chosen.label })}
          isOpen
          onClose={() => setChosen(null)}
          confirmLabel={text("linked.unlink")}
          cancelLabel={text("cancel")}
          isDanger
          onConfirm={async (key) => void (await unlink.run({ ...whose, externalIdentityId: chosen.id }, key))}
        >
          <p>{text(isOwn ? "linked.unlinkOwn" : "linked.unlinkOther")}</p>
        </ConfirmDialog>
      )}
    </section>
  );
}
