/** Who gets in through a provider, and with which roles. */
import { useState } from "react";
import { useCommand } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { Checkbox, Select } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import type { ProviderProps } from "./provider.tsx";

const roles = ["student", "instructor", "admin"] as const;
const switches = ["createsAccounts", "linksByEmail", "isRequired"] as const;

export function RulesSection({ provider: { providerId, version, rules } }: ProviderProps) {
  const update = useCommand("sso.updateProvider");
  const [defaultRole, setDefaultRole] = useState<(typeof roles)[number] | "none">(
    rules.defaultRole ?? "none",
  );

  async function save(fields: Readonly<Record<string, string>>, key: string) {
    const entries = (name: string, separator: RegExp) =>
      (fields[name] ?? "")
        .split(separator)
        .map((entry) => entry.trim())
        .filter((entry) => entry !== "");
    const changed = {
      domains: entries("domains", /[\s,@]/),
      ...Object.fromEntries([...switches, "syncsRoles"].map((name) => [name, name in fields])),
      roleClaim: fields.roleClaim ?? "",
      roleRules: roles.flatMap((role) => entries(role, /\n/).map((value) => ({ value, role }))),
      ...(defaultRole === "none" ? {} : { defaultRole }),
    };
    await update.run({ providerId, version, rules: changed }, key);
    toast(text("sso.rulesSaved"));
  }

  return (
    <section className="section" aria-labelledby="rules">
      <h3 id="rules">{text("sso.step.rules")}</h3>
      <div className="card prose">
        <Form draft={`provider-rules ${providerId}`} version={version} onSubmit={save}>
          {({ isPending }) => (
            <>
              <TextField
                label={text("sso.domains")}
                hint={text("sso.domainsHint")}
                name="domains"
                autoComplete="off"
                defaultValue={rules.domains.join(", ")}
              />
              {switches.map((name) => (
                <div key={name}>
                  <Checkbox name={name} defaultSelected={rules[name]}>
                    {text(`sso.rule.${name}`)}
                  </Checkbox>
                  <p className="faint sso-rule-hint">{text(`sso.rule.${name}Hint`)}</p>
                </div>
              ))}
              <TextField
                label={text("sso.roleClaim")}
                hint={text("sso.roleClaimHint")}
                name="roleClaim"
                autoComplete="off"
                defaultValue={rules.roleClaim}
              />
              {roles.map((role) => (
                <TextField
                  key={role}
                  label={text(`sso.groups.${role}`)}
                  name={role}
                  rows={2}
                  defaultValue={rules.roleRules
                    .flatMap((rule) => (rule.role === role ? [rule.value] : []))
                    .join("\n")}
                />
              ))}
              <Select
                label={text("sso.defaultRole")}
                name="defaultRole"
                options={[
                  ...roles
                    .filter((role) => role !== "admin" || rules.defaultRole === role)
                    .map((value) => ({ value, label: text(`role.${value}`) })),
                  { value: "none" as const, label: text("sso.noRole") },
                ]}
                value={defaultRole}
                onChange={setDefaultRole}
              />
              <Checkbox name="syncsRoles" defaultSelected={rules.syncsRoles}>
                {text("sso.rule.syncsRoles")}
              </Checkbox>
              <div>
                <Button type="submit" isPending={isPending}>
                  {text("sso.saveRules")}
                </Button>
              </div>
            </>
          )}
        </Form>
      </div>
    </section>
  );
}
