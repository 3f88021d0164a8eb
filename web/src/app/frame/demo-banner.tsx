/** Says which courses a new demo school is still adding. */
import { locale, text } from "../../ui/text.ts";
import { useMe } from "./me.ts";

export function DemoBanner() {
  const { school } = useMe();
  const titles = school.missingDemoCourses.filter(({ hasFailed }) => !hasFailed).map(({ title }) => title);
  if (titles.length === 0) return null;
  return (
    <p className="demo-banner" role="status">
      {text("demo.adding", { courses: new Intl.ListFormat(locale).format(titles) })}
    </p>
  );
}
