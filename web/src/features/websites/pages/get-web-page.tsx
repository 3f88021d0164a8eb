/** The article of a web page as it was fetched. Citations and search results open it at their passage. */
import { useParams } from "@tanstack/react-router";
import { Fragment, useEffect, useRef } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { useMe } from "../../../app/frame/me.ts";
import { command } from "../../../client/client.ts";
import type { ReadOutput } from "../../../client/contract.ts";
import { useRead } from "../../../client/data.ts";
import { isOpen } from "../../../shared/course/course-context.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { useDestination } from "../../../shared/places/destination.ts";
import { useShownDestination } from "../../../shared/places/show-destination.ts";
import { Badge, dateTimeText, PageTitle } from "../../../ui/elements.tsx";
import { locale, text } from "../../../ui/text.ts";
import { AskTutor } from "../../tutor/chat/ask-button.tsx";
import { websitePath } from "../website/paths.ts";
import "../messages.ts";
import "../websites.css";
import "../../../shared/files/reader.css";

type Article = ReadOutput<"websites.getWebPage">;

export function WebPagePage() {
  const { courseId, pageId = "" } = useParams({ strict: false });
  const article = useRead("websites.getWebPage", { pageId });
  if (article.data !== undefined)
    return <Reader key={pageId} article={article.data} courseId={courseId ?? null} />;
  return (
    <div className="page">
      <Loaded of={article}>{() => null}</Loaded>
    </div>
  );
}

function Reader({ article, courseId }: { readonly article: Article; readonly courseId: string | null }) {
  const { pageId, websiteId, title, url, fetchedAt, language } = article.page;
  const course = useRead("courses.getCourse", courseId === null ? null : { courseId }).data;
  const reader = useRef<HTMLElement>(null);
  useShownDestination(reader, useDestination());
  const isRecorded = useMe().view === null && course?.myRole === "student" && isOpen(course);
  useEffect(() => {
    // If it fails, the page is only recommended once more.
    if (isRecorded) command("websites.recordWebPageReading", { pageId }).catch(() => {});
  }, [isRecorded, pageId]);
  return (
    <article className="reader" ref={reader}>
      <header className="reader-head">
        <div className="grow row">
          <PageTitle title={<bdi>{title}</bdi>} documentTitle={title} />
          {courseId !== null && <Badge tone="warm">{text("websites.outside")}</Badge>}
        </div>
        <div className="row reader-actions">
          <PlaceLink look="quiet" icon="list" href={websitePath({ courseId, websiteId })}>
            {text("websites.view.pages")}
          </PlaceLink>
          <AskTutor course={course} followsSelection />
        </div>
      </header>
      <section className="reader-body" tabIndex={0} aria-label={title}>
        <p className="soft web-page-column">
          {text("websites.fetched", { site: new URL(url).host, date: dateTimeText(fetchedAt, true) })}
          {" · "}
          <a href={url} target="_blank" rel="noreferrer">
            {text("websites.original")}
          </a>
        </p>
        <div className="web-page-column" lang={language || undefined}>
          <Markdown source={article.text} hasAnchors />
        </div>
        <About article={article} />
      </section>
    </article>
  );
}

function About({ article: { page, websiteTitle } }: { readonly article: Article }) {
  const { publishedAt, language, readingLevel } = page;
  const facts = [
    [text("websites.source"), websiteTitle],
    [text("websites.author"), page.author],
    [text("websites.published"), publishedAt === null ? "" : dateTimeText(publishedAt, true)],
    [text("websites.language"), language && new Intl.DisplayNames(locale, { type: "language" }).of(language)],
    [text("websites.license"), page.license || text("websites.noLicense")],
    [text("websites.level"), readingLevel && text(`websites.level.${readingLevel}`)],
    [text("websites.topics"), page.topics.join(" · ")],
  ] as const;
  return (
    <dl className="facts web-page-about">
      {facts
        .filter(([, value]) => value)
        .map(([label, value]) => (
          <Fragment key={label}>
            <dt>{label}</dt>
            <dd>
              <bdi>{value}</bdi>
            </dd>
          </Fragment>
        ))}
    </dl>
  );
}
