/** How a course appears in the catalog. */
import { Link } from "@tanstack/react-router";
import { Loaded } from "../../app/frame/loaded.tsx";
import { useCommand, useRead } from "../../client/data.ts";
import { useCourse } from "../../shared/course/course-context.ts";
import { Select } from "../../ui/forms/choices.tsx";
import { ErrorNotice, Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import "./messages.ts";
import "./recommendations.css";

const listings = ["hidden", "listed", "open"] as const;

export function CatalogListingPage() {
  const { courseId } = useCourse();
  const current = useRead("recommendations.getCatalogListing", { courseId });
  const save = useCommand("recommendations.setCatalogListing");
  return (
    <section className="stack" aria-labelledby="listing">
      <h2 id="listing">{text("listing.title")}</h2>
      <p className="soft prose">
        {text("listing.hint")} <Link to="/catalog">{text("listing.see")}</Link>
      </p>
      <Loaded of={current} lines={1}>
        {({ listing, mode, isShown }) => (
          <>
            <div className="catalog-field">
              <Select
                label={text("listing.label")}
                options={listings.map((value) => ({ value, label: text(`listing.${value}`) }))}
                value={listing}
                // An error appears below.
                onChange={(next) =>
                  void save.run({ courseId, listing: next }).then(
                    () => toast(text("catalog.saved")),
                    () => {},
                  )
                }
              />
            </div>
            <ErrorNotice error={save.error} />
            {listing !== "hidden" && !isShown && (
              <Notice>{text(mode === "off" ? "listing.off" : "listing.notRunning")}</Notice>
            )}
          </>
        )}
      </Loaded>
    </section>
  );
}
