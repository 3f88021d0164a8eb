/** A student's progress in each module, for the home of a course. */
import { useRead } from "../../client/data.ts";
import { ProgressBar } from "../../ui/progress.tsx";
import { text } from "../../ui/text.ts";
import "./messages.ts";

export function ModuleProgress({ courseId }: { readonly courseId: string }) {
  const modules = (useRead("progress.getCourseProgress", { courseId }).data?.modules ?? [])
    .map(({ moduleId, title, items }) => ({
      moduleId,
      title,
      items: items.filter(({ isCounted }) => isCounted),
    }))
    .filter(({ items }) => items.length > 0);
  if (modules.length === 0) return null;
  return (
    <section className="section" aria-labelledby="progress">
      <h2 id="progress">{text("progress.own")}</h2>
      <div className="card stack">
        {modules.map(({ moduleId, title, items }) => {
          const done = items.filter(({ isDone }) => isDone).length;
          return (
            <ProgressBar
              key={moduleId}
              label={moduleId === null ? text("progress.general") : (title ?? "")}
              percent={Math.round((100 * done) / items.length)}
              detail={text("progress.done", { done, all: items.length })}
            />
          );
        })}
      </div>
    </section>
  );
}
