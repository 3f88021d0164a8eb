/** The parts of the sign-in page that only some schools have. They load when needed, to keep the page small. */

import type { ReadOutput, School } from "../../../client/contract.ts";
import { Button } from "../../../ui/button.tsx";
import { listText } from "../../../ui/list-text.ts";
import { text } from "../../../ui/text.ts";
import "../../../shared/gate/gate-messages.ts";

export type SignInOption = ReadOutput<"sso.listSignInOptions">["items"][number];

interface ProviderLinksProps {
  readonly options: readonly SignInOption[];
  /** The path to open after signing in. */
  readonly next: string;
}

export function ProviderLinks({ options, next }: ProviderLinksProps) {
  return (
    <>
      {options.map(({ providerId: provider, name }, index) => (
        <a
          key={provider}
          className="button"
          data-look={index === 0 ? "primary" : "plain"}
          href={`/sso/start?${new URLSearchParams({ provider, next })}`}
        >
          {text("signIn.with", { name })}
        </a>
      ))}
      <p className="soft">{text("signIn.orPassword")}</p>
    </>
  );
}

interface DemoAccountsProps {
  readonly accounts: School["demoAccounts"];
  readonly onChoose: (email: string) => void;
}

export function DemoAccounts({ accounts, onChoose }: DemoAccountsProps) {
  return (
    <section className="stack-tight" aria-labelledby="demo">
      <h2 id="demo">{text("signIn.demoTitle")}</h2>
      <p className="soft">{text("signIn.demoHint")}</p>
      <ul className="demo-accounts">
        {accounts.map(({ name, email, roles }) => (
          <li key={email}>
            <Button onPress={() => onChoose(email)}>
              {name}
              <span className="badge">{listText(roles.map((role) => text(`role.${role}`)))}</span>
            </Button>
          </li>
        ))}
      </ul>
    </section>
  );
}
