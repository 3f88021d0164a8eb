/** A student works on one problem, part by part. */

import { useLocation, useParams } from "@tanstack/react-router";
import { useState } from "react";
import type { ReadOutput } from "../../../client/contract.ts";
import { runCommand, useRead } from "../../../client/data.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { wayBackIn } from "../../../shared/links/way-back.ts";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { imageUrlOf } from "../../../shared/markdown/markdown-image.tsx";
import { Button, IconButton } from "../../../ui/button.tsx";
import { Badge, relativeText } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import { reasonOf, toast } from "../../../ui/toast.tsx";
import { Footer, Screen, StepHeading, Waiting } from "../../practice/screen.tsx";
import { PartWork } from "./work-on-part.tsx";
import "../messages.ts";
import "../problems.css";

type Problem = ReadOutput<"problems.getProblem">;
type Address = Readonly<Record<"courseId" | "problemId", string>>;

/**
 * Replaces pictures of a page with their text, which wraps and so is easier to read on a phone. A picture that shows more than
 * its text stays.
 */
function asText(source: string, texts: Problem["texts"]): string {
  return source.replaceAll(/^!\[.*\]\(image:([\w-]+)\)$/gm, (picture, id) => {
    const own = texts.find(({ imageId }) => imageId === id);
    if (own === undefined) return picture;
    return own.needsPicture ? `${own.markdown}\n\n![](image:${id})` : own.markdown;
  });
}

/** Screen readers skip a picture without a description, and students should know that it's there. */
const withPicturesNamed = (source: string) =>
  source.replaceAll("![](image:", `![${text("problem.undescribed")}](image:`);

const useWayBack = () => useLocation({ select: ({ searchStr }) => wayBackIn(searchStr) });

export function ProblemPage() {
  const { courseId = "", problemId = "" } = useParams({ strict: false });
  const { data: problem, error, refetch } = useRead("problems.getProblem", { courseId, problemId });
  const wayBack = useWayBack();
  const total = problem?.parts.length ?? 0;
  const done = problem?.parts.filter(({ credit }) => credit !== null).length ?? 0;
  return (
    <Screen
      title={text("problem.title")}
      exit={wayBack ?? `/courses/${courseId}/practice`}
      progress={total > 1 ? { done, total } : undefined}
    >
      {problem === undefined || error !== null ? (
        <Waiting error={error} onRetry={() => void refetch()} />
      ) : (
        <Work key={problemId} address={{ courseId, problemId }} problem={problem} />
      )}
    </Screen>
  );
}

function Work({ address, problem }: { readonly address: Address; readonly problem: Problem }) {
  const { parts, images, texts } = problem;
  const isByModel = texts.some((each) => each.isByModel);
  const [chosen, setChosen] = useState<ReadonlySet<number>>(new Set());
  // A page is too small to read at a phone's width. A model's text wraps, and without one the pictures scroll sideways.
  const [isPhone] = useState(() => matchMedia("(width < 40rem)").matches);
  const [isLarge, setLarge] = useState(isPhone && !isByModel);
  const [isText, setText] = useState(isPhone && isByModel);
  const current = parts.find(({ credit }) => credit === null);
  const imageUrl = imageUrlOf(images);
  const original = (source: string) =>
    source !== "" && (
      <div className="problem-original" dir="auto" tabIndex={isLarge && images.length > 0 ? 0 : undefined}>
        <Markdown source={withPicturesNamed(isText ? asText(source, texts) : source)} imageUrl={imageUrl} />
      </div>
    );
  return (
    <div className="practice-step problem" data-large={isLarge || undefined}>
      <div className="practice-column practice-body">
        <div className="row practice-label">
          <StepHeading className="grow">
            <bdi>{text("problem.name", { sheet: problem.sheetTitle, label: problem.label })}</bdi>
          </StepHeading>
          {problem.state === "due" && <Badge tone="warm">{text("problem.again")}</Badge>}
          {texts.length > 0 && (
            <Button look="quiet" onPress={() => setText(!isText)}>
              {text(isText ? "problem.asOriginal" : "problem.asText")}
            </Button>
          )}
          {images.length > 0 && (
            <IconButton
              icon={isLarge ? "zoomOut" : "zoomIn"}
              label={text(isLarge ? "problem.smaller" : "problem.larger")}
              onPress={() => setLarge(!isLarge)}
            />
          )}
        </div>
        {isText && <p className="faint">{text(isByModel ? "problem.textByModel" : "problem.plainText")}</p>}
        {original(problem.statement)}
        {parts.map((part) => (
          <section
            key={part.partId}
            className="stack"
            aria-label={
              part.label === "" ? text("problem.work") : text("problem.part", { label: part.label })
            }
          >
            {original(part.statement)}
            {part === current || part.hasTried || chosen.has(part.partId) ? (
              <PartWork address={{ ...address, partId: part.partId }} part={part} original={original} />
            ) : (
              <div>
                <Button look="quiet" icon="edit" onPress={() => setChosen(new Set([...chosen, part.partId]))}>
                  {text("problem.startPart", { label: part.label })}
                </Button>
              </div>
            )}
          </section>
        ))}
        <p className="faint">{text("problem.checked")}</p>
      </div>
      {current === undefined && <End address={address} problem={problem} />}
    </div>
  );
}

function End({
  address,
  problem: { dueAt, nextProblemId },
}: {
  readonly address: Address;
  readonly problem: Problem;
}) {
  const { courseId, problemId } = address;
  const study = useRead("practice.getStudy", { courseId }).data;
  const wayBack = useWayBack();
  // Someone who works through a past exam goes on with it, unless they have a plan or came for this one problem.
  const onSheet =
    nextProblemId === null || study?.plan || wayBack !== null
      ? null
      : `/courses/${courseId}/practice/problems/${nextProblemId}`;
  const planned = study?.plan?.days.flatMap((day) => day.tasks).filter((task) => !task.isDone) ?? [];
  const useful = [...planned, study?.next].find((task) => task && !task.path.endsWith(problemId))?.path;
  return (
    <Footer tone={dueAt === null ? "good" : "warm"}>
      <p className="problem-end" role="status">
        {dueAt === null ? text("problem.solved") : text("problem.comesBack", { when: relativeText(dueAt) })}
      </p>
      <div className="practice-actions">
        <Button
          onPress={() =>
            void runCommand("problems.restartProblem", address).catch((error: unknown) =>
              toast(reasonOf(error)),
            )
          }
        >
          {text("problem.restart")}
        </Button>
        <PlaceLink look="primary" href={wayBack ?? onSheet ?? useful ?? `/courses/${courseId}/practice`}>
          {text(onSheet === null ? "problem.continue" : "problem.next")}
        </PlaceLink>
      </div>
    </Footer>
  );
}
