/** Filters students by section. The choice holds for all pages of the course, until the tab is reloaded. */
import { useSyncExternalStore } from "react";
import { useRead } from "../../client/data.ts";
import { Listeners } from "../../client/listeners.ts";
import { Select } from "../../ui/forms/choices.tsx";
import { text } from "../../ui/text.ts";
import "../messages.ts";

const everySection = "all";
const chosenByCourse = new Map<string, string>();
const listeners = new Listeners();

/** The sections that a member of the staff can choose from. */
export function useSections(courseId: string) {
  const enabled = useRead("courses.getCourse", { courseId }).data?.hasSections === true;
  const { data } = useRead("courses.listSections", { courseId }, { enabled });
  return enabled ? (data?.items ?? []) : [];
}

/** The chosen section, to spread into the input of a read. An assistant with one section starts with that. */
export function useSectionFilter(courseId: string): { sectionId?: string } {
  const chosen = useSyncExternalStore(listeners.subscribe, () => chosenByCourse.get(courseId));
  const [section, another] = useSections(courseId).filter(({ sectionId, isAssisted }) =>
    chosen === undefined ? isAssisted : sectionId === chosen,
  );
  return section && !another ? { sectionId: section.sectionId } : {};
}

/** Hidden if the course has no sections. */
export function SectionFilter({ courseId }: { readonly courseId: string }) {
  const options = useSections(courseId).map(({ sectionId, name }) => ({ value: sectionId, label: name }));
  const { sectionId = everySection } = useSectionFilter(courseId);
  if (options.length === 0) return null;
  return (
    <Select
      label={text("sections.section")}
      options={[{ value: everySection, label: text("sections.all") }, ...options]}
      value={sectionId}
      onChange={(chosen) => {
        chosenByCourse.set(courseId, chosen);
        listeners.notify();
      }}
    />
  );
}
