/** A module as a card that people can collapse. The items outside all modules have one too. */

import { type ReactNode, useId, useState } from "react";
import { KeepButton } from "../../../client/offline/keep-button.tsx";
import { useCourse } from "../../../shared/course/course-context.ts";
import { Button } from "../../../ui/button.tsx";
import { Badge, Skeleton } from "../../../ui/elements.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { text } from "../../../ui/text.ts";
import type { ContentsGroup, ContentsItem } from "./contents-order.ts";
import { ItemSummary, isRead } from "./item-summary.tsx";
import type { FileProblem } from "./use-indexing-problems.ts";
import "../messages.ts";

/** A longer module shows the rest on request. */
const rowsShownMax = 100;

export interface ModuleProps extends ContentsGroup {
  /** Under a heading, the module's title is one level lower. */
  readonly isUnderHeading: boolean;
  /** False while more items may arrive. */
  readonly isComplete: boolean;
  readonly isExpanded: boolean;
  readonly onExpand: (isExpanded: boolean) => void;
  /** By the id of the material. */
  readonly indexingProblems: ReadonlyMap<string, FileProblem>;
}

export function titleOfModule(module: ContentsGroup["module"]): string {
  return module?.title ?? text("module.general");
}

/** A module for people who can't change it. */
export function ReadOnlyModule({ isStudying, ...props }: ModuleProps & { readonly isStudying: boolean }) {
  const { module, items, isComplete, indexingProblems } = props;
  const { courseId } = useCourse();
  if (module === null && items.length === 0) return null;
  const address = { courseId, moduleId: module?.moduleId ?? null, title: titleOfModule(module) };
  const count = items.filter(({ material }) => material !== null).length;
  const progress = text("module.progress", { read: items.filter(isRead).length, count });
  return (
    <section className="contents-module" aria-label={titleOfModule(module)}>
      <ModuleBody
        {...props}
        summary={isStudying && count > 0 ? progress : text("module.count", { count: items.length })}
        tools={items.length > 0 && <KeepButton module={address} />}
        rowOf={(item) => (
          <li key={item.id} className="contents-row">
            <ItemSummary {...item} isStudying={isStudying} indexingProblem={indexingProblems.get(item.id)} />
          </li>
        )}
      >
        {items.length === 0 && isComplete && <p className="faint contents-foot">{text("module.empty")}</p>}
      </ModuleBody>
    </section>
  );
}

interface ModuleBodyProps extends ModuleProps {
  /** A few words next to the title. */
  readonly summary: string;
  readonly tools?: ReactNode;
  readonly rowOf: (item: ContentsItem, index: number) => ReactNode;
  /** Shown below the rows. */
  readonly children: ReactNode;
}

export function ModuleBody(props: ModuleBodyProps) {
  const { module, items, isUnderHeading, isComplete, isExpanded, onExpand, summary, tools, rowOf } = props;
  const Heading = isUnderHeading ? "h3" : "h2";
  const bodyId = useId();
  const [showsAll, setShowsAll] = useState(false);
  const shown = showsAll ? items : items.slice(0, rowsShownMax);
  return (
    <>
      <div className="contents-head">
        <div className="contents-name">
          <Heading>
            <button
              type="button"
              aria-expanded={isExpanded}
              aria-controls={bodyId}
              onClick={() => onExpand(!isExpanded)}
            >
              <Icon name={isExpanded ? "down" : "next"} />
              <bdi>{titleOfModule(module)}</bdi>
            </button>
          </Heading>
          {module?.state === "draft" && <Badge tone="warm">{text("materials.draft")}</Badge>}
          {isComplete && items.length > 0 && <span className="faint number">{summary}</span>}
        </div>
        {tools}
      </div>
      <div id={bodyId}>
        {isExpanded && (
          <>
            {shown.length > 0 && (
              <ul aria-label={module?.title ?? text("materials.list")}>{shown.map(rowOf)}</ul>
            )}
            {shown.length < items.length && (
              <div className="contents-foot">
                <Button look="link" onPress={() => setShowsAll(true)}>
                  {text("module.showAll", { count: items.length })}
                </Button>
              </div>
            )}
            {items.length === 0 && !isComplete && (
              <div className="contents-foot">
                <Skeleton lines={1} />
              </div>
            )}
            {props.children}
          </>
        )}
      </div>
    </>
  );
}
