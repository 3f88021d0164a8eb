/** The courses that people at the school can browse and join, with recommended ones first. */
import { useDeferredValue, useState } from "react";
import { Loaded, Paged } from "../../app/frame/loaded.tsx";
import { useMe } from "../../app/frame/me.ts";
import { useCommand, usePages, useRead } from "../../client/data.ts";
import { EmptyState, PageHead } from "../../ui/elements.tsx";
import { Select } from "../../ui/forms/choices.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { limitOf } from "../../ui/forms/form-for.ts";
import { ErrorNotice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import { CatalogCards, type CatalogCourse } from "./catalog-cards.tsx";
import "./messages.ts";
import "./recommendations.css";

const modes = ["chosen", "all", "off"] as const;

export function CatalogPage() {
  const isAdmin = useMe().roles.includes("admin");
  const settings = useRead("recommendations.getCatalogSettings", {});
  return (
    <>
      <PageHead title={text("catalog.title")} />
      <Loaded of={settings}>
        {({ mode }) => (
          <div className="stack-wide">
            {isAdmin && <ModeSelect mode={mode} />}
            {mode === "off" ? (
              <EmptyState icon="book" title={text("catalog.off")} hint={text("catalog.offHint")} />
            ) : (
              <Catalog />
            )}
          </div>
        )}
      </Loaded>
    </>
  );
}

function ModeSelect({ mode }: { readonly mode: (typeof modes)[number] }) {
  const save = useCommand("recommendations.setCatalogSettings");
  return (
    <div className="stack-tight catalog-field">
      <Select
        label={text("catalog.mode")}
        options={modes.map((value) => ({ value, label: text(`catalog.mode.${value}`) }))}
        value={mode}
        // An error appears below.
        onChange={(next) =>
          void save.run({ mode: next }).then(
            () => toast(text("catalog.saved")),
            () => {},
          )
        }
      />
      <ErrorNotice error={save.error} />
    </div>
  );
}

function Catalog() {
  const [typed, setTyped] = useState("");
  const search = useDeferredValue(typed);
  const list = usePages("recommendations.listCatalog", { search });
  const isStudent = useMe().roles.includes("student");
  const recommended = useRead(
    "recommendations.listRecommendedCourses",
    {},
    { enabled: isStudent, live: false },
  );
  const chosen = search === "" ? (recommended.data?.items ?? []) : [];
  const isOther = ({ course }: CatalogCourse) =>
    !chosen.some((each) => each.course.courseId === course.courseId);
  const hasOthers = list.hasNextPage || list.data?.pages.some(({ items }) => items.some(isOther));
  return (
    <>
      <div className="catalog-field">
        <TextField
          label={text("catalog.search")}
          type="search"
          value={typed}
          onChange={setTyped}
          maxLength={limitOf("recommendations.listCatalog", "search")}
        />
      </div>
      {chosen.length > 0 && (
        <section className="stack" aria-labelledby="recommended">
          <h2 id="recommended">{text("recommended.title")}</h2>
          <CatalogCards courses={chosen} />
        </section>
      )}
      {(chosen.length === 0 || hasOthers) && (
        <section className="stack" aria-labelledby="all-courses">
          <h2 id="all-courses">{text(chosen.length > 0 ? "catalog.more" : "catalog.all")}</h2>
          <Paged of={list}>
            {(items: readonly CatalogCourse[]) =>
              items.length > 0 ? (
                <CatalogCards courses={items.filter(isOther)} />
              ) : (
                <EmptyState
                  icon="book"
                  title={text(search === "" ? "catalog.none" : "catalog.noneFound")}
                  hint={text(search === "" ? "catalog.noneHint" : "catalog.noneFoundHint")}
                />
              )
            }
          </Paged>
        </section>
      )}
    </>
  );
}
