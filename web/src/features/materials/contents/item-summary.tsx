/** What a row of the contents says about its item: its icon, title, status and a line of facts. */

import { Fragment } from "react";
import { plainText } from "../../../../../src/shared/text/plain-text.ts";
import type { Material } from "../../../client/contract.ts";
import { useRead } from "../../../client/data.ts";
import { UnsavedBadge } from "../../../client/offline/unsaved-badge.tsx";
import { LockReasons } from "../../../shared/course/lock-reasons.tsx";
import { iconOf } from "../../../shared/features.ts";
import { iconOfKind, kindKey, kindOfMaterial, titleOfFile } from "../../../shared/files/file-kind.ts";
import { placeLabel } from "../../../shared/links/place-label.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Badge, bytesText, dateTimeText } from "../../../ui/elements.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { labelOf, text } from "../../../ui/text.ts";
import type { ContentsItem } from "./contents-order.ts";
import type { FileProblem } from "./use-indexing-problems.ts";
import "../messages.ts";

export interface ItemSummaryProps extends ContentsItem {
  readonly isStudying: boolean;
  /** Why search and the tutor can't read it. */
  readonly indexingProblem: FileProblem | undefined;
  /** Students can't see an item of a removed module, even if it's published. */
  readonly isInRemovedModule?: boolean;
}

export function ItemSummary(props: ItemSummaryProps) {
  const { kind, title, path, isPublished, material, isStudying, indexingProblem } = props;
  const isLocked = material !== null && material.locks.length > 0;
  const icon = material === null ? iconOf(kind) : iconOfKind(kindOfMaterial(material));
  const facts =
    material === null
      ? [labelOf(`kind.${kind}`)]
      : [
          ...factsOf(material),
          draftFileName(material),
          isStudying && stoppedAt(material),
          ...releaseFacts(material),
        ];
  return (
    <>
      <span className="contents-icon" data-activity={material === null ? "" : undefined}>
        <Icon name={isLocked ? "lock" : icon} />
      </span>
      <div className="grow">
        <p className="contents-title">
          <PlaceLink className="item-title" href={path}>
            {title}
          </PlaceLink>{" "}
          {material?.isSyllabus && <Badge>{text("syllabus.label")}</Badge>}
          {!isPublished && (
            <Badge tone="warm">
              {text(material?.state === "scheduled" ? "materials.scheduled" : "materials.draft")}
            </Badge>
          )}
          {isPublished && props.isInRemovedModule && (
            <Badge tone="warm">{text("materials.moduleRemoved")}</Badge>
          )}
        </p>
        {material !== null && material.description !== "" && (
          <p className="soft contents-about" dir="auto">
            {plainText(material.description)}
          </p>
        )}
        {isLocked ? (
          <LockReasons material={material} />
        ) : (
          <p className="faint number">
            {facts.filter(Boolean).map((fact, at) => (
              <Fragment key={String(fact)}>
                {at > 0 && " · "}
                <bdi>{fact}</bdi>
              </Fragment>
            ))}{" "}
            <UnsavedBadge id={props.id} kind={kind} material={material} />
          </p>
        )}
        {material?.release?.after.some(({ kind }) => kind !== "material") && (
          <DeletedWork material={material} />
        )}
        {material?.waitsFor?.map(({ title, until }) => (
          <p key={`${title} ${until}`} className="faint">
            {until === null
              ? text("release.lockedWithoutEnd", { title })
              : text("release.lockedUntil", { title, date: dateTimeText(until) })}
          </p>
        ))}
        {indexingProblem !== undefined && <IndexingProblem problem={indexingProblem} />}
      </div>
      {isStudying && isRead(props) && (
        <Badge tone="good">
          <Icon name="check" />
          {text("reader.read")}
        </Badge>
      )}
    </>
  );
}

export function isRead({ material }: ContentsItem): boolean {
  return typeof material?.myReading?.readAt === "number";
}

export function IndexingProblem({ problem }: { readonly problem: FileProblem }) {
  return (
    <p className="faint">
      <Badge tone={problem.hasFailed ? "danger" : "warm"}>
        {text(problem.hasFailed ? "materials.notSearchable" : "extracted.check")}
      </Badge>{" "}
      {problem.message}
    </p>
  );
}

/** The size only matters for what people download or stream. Markdown is a page to its readers. */
function factsOf(material: Material) {
  const { url, pages, file } = material;
  const kind = kindOfMaterial(material);
  return [
    text(kindKey(kind === "markdown" ? "page" : kind)),
    url !== null && new URL(url).host,
    pages !== null && text("materials.pages", { count: pages }),
    file !== null && ["audio", "video", "archive", "file"].includes(kind) && bytesText(file.bytes),
  ];
}

/** A title can hide that a file has solutions, so instructors also see its name before they publish it. */
function draftFileName({ state, kind, file, title }: Material): string | false {
  const isRenamed = kind === "file" && file !== null && titleOfFile(file.fileName) !== title;
  return state !== "published" && isRenamed && file.fileName;
}

function stoppedAt({ myReading, pages }: Material): string | false {
  if (myReading?.readAt !== null || myReading.place === null) return false;
  return pages === null
    ? text("materials.atTime", { time: placeLabel(`time=${myReading.place}`) ?? "" })
    : text("materials.atPage", { page: myReading.place });
}

/** Warns staff if the material waits for work that no one can submit anymore. */
function DeletedWork({ material: { courseId, release } }: { readonly material: Material }) {
  const work = useRead("materials.listActivities", { courseId }).data?.items;
  const isLocked = release?.after.some(
    ({ kind, id }) => kind !== "material" && work?.every((each) => each.id !== id),
  );
  return (
    isLocked && (
      <p>
        <Badge tone="warm">{text("release.lockedByDeleted")}</Badge>
      </p>
    )
  );
}

/** Tells instructors when and for whom the material opens. */
function releaseFacts({ release }: Material) {
  if (release === null) return [];
  const { publishAt, availableFrom, availableUntil, after, groupIds } = release;
  return [
    publishAt !== null && text("release.publishAtFact", { date: dateTimeText(publishAt) }),
    availableFrom !== null && text("release.fromFact", { date: dateTimeText(availableFrom) }),
    availableUntil !== null && text("release.untilFact", { date: dateTimeText(availableUntil) }),
    after.length > 0 && text("release.afterFact", { count: after.length }),
    groupIds.length > 0 && text("release.groupsFact", { count: groupIds.length }),
  ];
}
