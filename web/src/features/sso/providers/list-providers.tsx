/** The school's identity providers, and a choice of new ones. */
import { Link, useNavigate } from "@tanstack/react-router";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { useCommand, useRead } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { EmptyState } from "../../../ui/elements.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { type Provider, StatusBadge } from "./provider.tsx";
import "../messages.ts";

const presets = ["google", "microsoft", "github", "auth0", "oidc", "saml", "ldap"] as const;

export function ProvidersPage() {
  const navigate = useNavigate();
  const providers = useRead("sso.listProviders", {});
  const add = useCommand("sso.addProvider");

  async function choose(preset: Provider["preset"]) {
    const { providerId } = await add.run({ preset });
    await navigate({ to: "/integrations/sign-in/$providerId", params: { providerId } });
  }

  return (
    <>
      <section className="section" aria-labelledby="providers">
        <h2 id="providers">{text("sso.title")}</h2>
        <Loaded of={providers}>
          {({ items }) =>
            items.length === 0 ? (
              <EmptyState icon="key" title={text("sso.none")} hint={text("sso.noneHint")} />
            ) : (
              <ul className="list">
                {items.map((provider) => (
                  <ProviderItem key={provider.providerId} provider={provider} />
                ))}
              </ul>
            )
          }
        </Loaded>
      </section>
      <section className="section" aria-labelledby="add-provider">
        <h2 id="add-provider">{text("sso.add")}</h2>
        <ErrorNotice error={add.error} />
        <div className="row">
          {presets.map((preset) => (
            <Button
              key={preset}
              icon="plus"
              isDisabled={add.isPending}
              onPress={() => void choose(preset).catch(() => {})}
            >
              {text(`sso.preset.${preset}`)}
            </Button>
          ))}
        </div>
        <p className="soft prose">{text("sso.adminsKeepPassword")}</p>
      </section>
    </>
  );
}

function ProviderItem({ provider }: { readonly provider: Provider }) {
  const { providerId, name, preset, rules } = provider;
  return (
    <li className="row row-apart">
      <div className="grow">
        <Link className="item-title" to="/integrations/sign-in/$providerId" params={{ providerId }}>
          {name}
        </Link>
        <p className="faint">{[text(`sso.preset.${preset}`), ...rules.domains].join(" · ")}</p>
      </div>
      <StatusBadge provider={provider} />
    </li>
  );
}
