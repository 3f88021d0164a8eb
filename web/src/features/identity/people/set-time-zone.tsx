/** The person's time zone, for due dates, quiet hours and email summaries. */

import { useMe } from "../../../app/frame/me.ts";
import { useCommand } from "../../../client/data.ts";
import { TimeZoneSelect } from "../../../ui/forms/time-zone-select.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { timeZoneText } from "../../../ui/time-zone-text.ts";
import { toast } from "../../../ui/toast.tsx";

export function TimeZoneChoice() {
  const { timeZone, school } = useMe();
  const { run, error } = useCommand("identity.setTimeZone");

  async function choose(chosen: string | null) {
    const saved = await run({ timeZone: chosen }).catch(() => null);
    if (saved !== null) toast(text("account.timeZoneSaved"));
  }

  return (
    <div className="stack">
      <TimeZoneSelect
        label={text("timeZone")}
        none={text("account.schoolTimeZone", { zone: timeZoneText(school.timeZone) })}
        value={timeZone}
        onChange={(chosen) => void choose(chosen)}
      />
      <p className="field-hint">{text("account.timeZoneHint")}</p>
      {error !== null && <ErrorNotice error={error} />}
    </div>
  );
}
