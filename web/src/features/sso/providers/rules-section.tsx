/** Who gets in through a provider, and with which roles. */
import { useCommand } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { Checkbox, Select } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { formFor, type ValuesOf } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import type { ProviderProps } from "./provider.tsx";

const form = formFor(
  "sso.updateProvider",
  [
    "rules.domains",
    "rules.createsAccounts",
    "rules.linksByEmail",
    "rules.isRequired",
    "rules.roleClaim",
    "rules.defaultRole",
    "rules.syncsRoles",
  ],
  { student: "list", instructor: "list", admin: "list" },
);

const roles = ["student", "instructor", "admin"] as const;
const switches = ["createsAccounts", "linksByEmail", "isRequired"] as const;

export function RulesSection({ provider: { providerId, version, rules } }: ProviderProps) {
  const update = useCommand("sso.updateProvider");

  async function save(
    { domains, student, instructor, admin, ...values }: ValuesOf<typeof form>,
    key: string,
  ) {
    const groups = { student, instructor, admin };
    const changed = {
      ...values,
      domains: domains?.flatMap((line) => line.split(/[\s,@]/)).filter(Boolean),
      roleRules: roles.flatMap((role) => groups[role].map((value) => ({ value, role }))),
    };
    await update.run({ providerId, version, rules: changed }, key);
    toast(text("sso.rulesSaved"));
  }

  return (
    <section className="section" aria-labelledby="rules">
      <h3 id="rules">{text("sso.step.rules")}</h3>
      <div className="card prose">
        <Form form={form} draft={`provider-rules ${providerId}`} version={version} onSubmit={save}>
          {({ isPending }) => (
            <>
              <TextField
                {...form.field("domains")}
                label={text("sso.domains")}
                hint={text("sso.domainsHint")}
                autoComplete="off"
                defaultValue={rules.domains.join(", ")}
              />
              {switches.map((name) => (
                <div key={name}>
                  <Checkbox {...form.field(name)} defaultSelected={rules[name]}>
                    {text(`sso.rule.${name}`)}
                  </Checkbox>
                  <p className="faint sso-rule-hint">{text(`sso.rule.${name}Hint`)}</p>
                </div>
              ))}
              <TextField
                {...form.field("roleClaim")}
                label={text("sso.roleClaim")}
                hint={text("sso.roleClaimHint")}
                autoComplete="off"
                defaultValue={rules.roleClaim}
              />
              {roles.map((role) => (
                <TextField
                  key={role}
                  label={text(`sso.groups.${role}`)}
                  {...form.field(role)}
                  rows={2}
                  defaultValue={rules.roleRules
                    .flatMap((rule) => (rule.role === role ? [rule.value] : []))
                    .join("\n")}
                />
              ))}
              <Select
                {...form.field("defaultRole")}
                label={text("sso.defaultRole")}
                options={[
                  ...roles
                    .filter((role) => role !== "admin" || rules.defaultRole === role)
                    .map((value) => ({ value, label: text(`role.${value}`) })),
                  { value: "", label: text("sso.noRole") },
                ]}
                defaultValue={rules.defaultRole ?? ""}
              />
              <Checkbox {...form.field("syncsRoles")} defaultSelected={rules.syncsRoles}>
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
