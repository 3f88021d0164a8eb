/** The websites of a course, and those of the school's library. */
import { type ReactNode, useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { useMe } from "../../../app/frame/me.ts";
import { useRead } from "../../../client/data.ts";
import { isOpen, useCourse } from "../../../shared/course/course-context.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Button } from "../../../ui/button.tsx";
import { Badge, EmptyState, PageHead } from "../../../ui/elements.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { text } from "../../../ui/text.ts";
import { AddWebsiteDialog } from "./add-website.tsx";
import { type Website, websitePath, websitesPath } from "./paths.ts";
import "../messages.ts";
import "../websites.css";

export function CourseWebsitesPage() {
  const course = useCourse();
  const { roles } = useMe();
  const usesLibrary = course.mayTeach && roles.some((role) => role === "instructor" || role === "admin");
  return (
    <Websites courseId={course.courseId} mayAdd={course.mayTeach && isOpen(course)} usesLibrary={usesLibrary}>
      <p className="soft">{text("websites.lead")}</p>
    </Websites>
  );
}

export function LibraryPage() {
  return (
    <>
      <PageHead
        title={text("websites.library")}
        lead={<p className="soft prose">{text("websites.libraryLead")}</p>}
      />
      <Websites courseId={null} mayAdd usesLibrary={false} />
    </>
  );
}

interface WebsitesProps {
  readonly courseId: string | null;
  readonly mayAdd: boolean;
  readonly usesLibrary: boolean;
  /** Shown above the list. */
  readonly children?: ReactNode;
}

function Websites({ courseId, mayAdd, usesLibrary, children }: WebsitesProps) {
  const websites = useRead("websites.listWebsites", courseId === null ? {} : { courseId });
  const [isAdding, setAdding] = useState(false);
  const actions = mayAdd && (
    <div className="row">
      <Button look="primary" icon="plus" onPress={() => setAdding(true)}>
        {text("websites.add")}
      </Button>
      {usesLibrary && (
        <PlaceLink look="quiet" href={websitesPath(null)}>
          {text("websites.toLibrary")}
        </PlaceLink>
      )}
    </div>
  );
  return (
    <>
      <Loaded of={websites}>
        {({ items }) =>
          items.length === 0 ? (
            <EmptyState
              icon="link"
              title={text("websites.none")}
              {...(mayAdd && {
                hint: text(courseId === null ? "websites.noneInLibraryHint" : "websites.noneHint"),
              })}
            >
              {actions}
            </EmptyState>
          ) : (
            <div className="stack">
              <div className="row row-apart">
                {children}
                {actions}
              </div>
              <ul className="list" aria-label={text("websites.all")}>
                {items.map((website) => (
                  <WebsiteRow key={website.websiteId} website={website} />
                ))}
              </ul>
            </div>
          )
        }
      </Loaded>
      {isAdding && (
        <AddWebsiteDialog courseId={courseId} usesLibrary={usesLibrary} onClose={() => setAdding(false)} />
      )}
    </>
  );
}

function WebsiteRow({ website }: { readonly website: Website }) {
  const { title, url, pages, lastRun } = website;
  return (
    <li>
      <Icon name="link" />
      <div className="grow">
        <PlaceLink href={websitePath(website)} className="item-title">
          <bdi>{title}</bdi>
        </PlaceLink>
        <p className="faint website-address">{`${new URL(url).host} · ${text("websites.pages", { count: pages })}`}</p>
      </div>
      {lastRun?.endedAt === null && <Badge tone="accent">{text("websites.checking")}</Badge>}
      {lastRun?.problem && <Badge tone="warm">{text("websites.lastFailed")}</Badge>}
    </li>
  );
}
