/** Which notifications people also get by push or email, and when. */
import { Link } from "@tanstack/react-router";
import { useState } from "react";
import { Loaded } from "../../app/frame/loaded.tsx";
import { useMe } from "../../app/frame/me.ts";
import type { CommandInput, ReadOutput } from "../../client/contract.ts";
import { useCommand, usePages, useRead } from "../../client/data.ts";
import { notificationKinds } from "../../shared/features.ts";
import { Button } from "../../ui/button.tsx";
import { PageHead } from "../../ui/elements.tsx";
import { Checkbox, Select } from "../../ui/forms/choices.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { Form } from "../../ui/forms/form.tsx";
import { formFor, type ValuesOf } from "../../ui/forms/form-for.ts";
import { labelOf, text } from "../../ui/text.ts";
import { timeZoneText } from "../../ui/time-zone-text.ts";
import { toast } from "../../ui/toast.tsx";
import { PushSection } from "./push-section.tsx";
import "./messages.ts";
import "./notifications.css";

const form = formFor("notifications.updateNotificationPreferences", [], {
  digestMinute: "text",
  quietFrom: "text",
  quietTo: "text",
});
const kindForm = formFor("notifications.updateNotificationPreferences", ["kinds.mail"]);

type Preferences = ReadOutput<"notifications.getNotificationPreferences">;
type Kind = Preferences["kinds"][number]["kind"];
type Mode = Preferences["kinds"][number]["mail"];

const roles = ["anybody", "student", "teacher"] as const;
const usualQuiet = { quietFrom: 21 * 60, quietTo: 7 * 60 };
const mailsPerDayMax = 6;

export function NotificationPreferencesPage() {
  const preferences = useRead("notifications.getNotificationPreferences", {});
  return (
    <>
      <PageHead
        title={text("notificationPreferences.title")}
        path={<Link to="/notifications">{text("notifications.title")}</Link>}
        lead={<p className="soft prose">{text("notificationPreferences.lead")}</p>}
      />
      <div className="stack-wide">
        <PushSection />
        <Loaded of={preferences}>
          {(data) => <PreferencesForm key={data.version} preferences={data} />}
        </Loaded>
      </div>
    </>
  );
}

/** Whether this person gets notifications for instructors. */
function useTeaches(): boolean {
  const me = useMe();
  const courses = usePages("courses.listCourses", {}).data?.pages.flatMap(({ items }) => items) ?? [];
  return me.roles.includes("instructor") || courses.some(({ mayTeach }) => mayTeach);
}

function PreferencesForm({ preferences }: { readonly preferences: Preferences }) {
  const { run } = useCommand("notifications.updateNotificationPreferences");
  const teaches = useTeaches();
  const modes = kindForm.choice("mail", (mode) => text(`notificationPreferences.mode.${mode}`)).options;
  const shown = roles.filter((role) => role !== "teacher" || teaches);
  const [chosen, setChosen] = useState<ReadonlyMap<Kind, Mode>>(
    new Map(preferences.kinds.map(({ kind, mail }) => [kind, mail])),
  );
  const [isQuiet, setQuiet] = useState(preferences.quietFrom !== null);

  async function submit(fields: ValuesOf<typeof form>, key: string) {
    const quiet = isQuiet
      ? { quietFrom: minuteOf(fields.quietFrom), quietTo: minuteOf(fields.quietTo) }
      : { quietFrom: null, quietTo: null };
    const input: CommandInput<"notifications.updateNotificationPreferences"> = {
      version: preferences.version,
      kinds: [...chosen].map(([kind, mail]) => ({ kind, mail })),
      digestMinute: minuteOf(fields.digestMinute),
      ...quiet,
    };
    await run(input, key);
    toast(text("notificationPreferences.saved"));
  }

  return (
    <Form form={form} draft="notification-preferences" version={preferences.version} onSubmit={submit}>
      {({ isPending }) => (
        <>
          <section className="section" aria-labelledby="notification-mails">
            <h2 id="notification-mails">{text("notificationPreferences.mails")}</h2>
            <div className="card notification-roles">
              {shown.map((role) => (
                <div key={role} className="stack">
                  <h3>{text(`notificationPreferences.as.${role}`)}</h3>
                  <div className="notification-kinds">
                    {preferences.kinds
                      .filter(({ kind }) => (notificationKinds.get(kind)?.role ?? "anybody") === role)
                      .map(({ kind }) => (
                        <Select
                          key={kind}
                          label={labelOf(`notifications.kind.${kind}`)}
                          options={modes}
                          value={chosen.get(kind) ?? "off"}
                          onChange={(mode) => setChosen((before) => new Map(before).set(kind, mode))}
                        />
                      ))}
                  </div>
                </div>
              ))}
            </div>
            <p className="soft">{text("notificationPreferences.limits", { count: mailsPerDayMax })}</p>
          </section>
          <section className="section" aria-labelledby="notification-times">
            <h2 id="notification-times">{text("notificationPreferences.times")}</h2>
            <div className="card prose stack">
              <TextField
                {...form.field("digestMinute")}
                label={text("notificationPreferences.digest")}
                type="time"
                defaultValue={timeOf(preferences.digestMinute)}
                isRequired
              />
              <Checkbox isSelected={isQuiet} onChange={setQuiet}>
                {text("notificationPreferences.quiet")}
              </Checkbox>
              <p className="field-hint">{text("notificationPreferences.quietHint")}</p>
              {isQuiet && (
                <div className="row">
                  {(["quietFrom", "quietTo"] as const).map((end) => (
                    <TextField
                      key={end}
                      label={text(`notificationPreferences.${end}`)}
                      {...form.field(end)}
                      type="time"
                      defaultValue={timeOf(preferences[end] ?? usualQuiet[end])}
                      isRequired
                    />
                  ))}
                </div>
              )}
              <p className="soft">
                {text("notificationPreferences.zone", { timeZone: timeZoneText(preferences.timeZone) })}{" "}
                <Link to="/account">{text("notificationPreferences.changeZone")}</Link>
              </p>
            </div>
          </section>
          <div>
            <Button type="submit" look="primary" isPending={isPending}>
              {text("save")}
            </Button>
          </div>
        </>
      )}
    </Form>
  );
}

/** `17:30`, for a time field. */
function timeOf(minute: number): string {
  return `${String(Math.floor(minute / 60)).padStart(2, "0")}:${String(minute % 60).padStart(2, "0")}`;
}

function minuteOf(time: string): number {
  const [hour = 0, minute = 0] = time.split(":").map(Number);
  return hour * 60 + minute;
}
