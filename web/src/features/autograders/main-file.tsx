/** What the tests get of a student's files, and the question which one to run. */
import { useState } from "react";
import type { ReadOutput, TestRun } from "../../client/contract.ts";
import { useCommand } from "../../client/data.ts";
import { Button } from "../../ui/button.tsx";
import { Select } from "../../ui/forms/choices.tsx";
import { listText } from "../../ui/list-text.ts";
import { ErrorNotice, Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import "./autograders.css";
import "./messages.ts";

interface ChoiceProps {
  readonly choices: readonly string[];
  /** Empty until someone chooses. */
  readonly value: string;
  readonly onChange: (path: string) => void;
}

function MainFileSelect({ choices, ...choice }: ChoiceProps) {
  return (
    <Select
      {...choice}
      label={text("tests.whichFile")}
      prompt={text("tests.chooseFile")}
      options={choices.map((path) => ({ value: path, label: path }))}
    />
  );
}

export function LeftOut({ leftOut }: Pick<TestRun, "leftOut">) {
  return (
    leftOut.length > 0 && <p className="soft">{text("tests.leftOut", { folders: listText(leftOut) })}</p>
  );
}

/** Shows before submitting which of the draft's files the tests will get. Files that can't be tested can still be submitted. */
export function DraftProgram({
  program,
  ...choice
}: Omit<ChoiceProps, "choices"> & { readonly program: ReadOutput<"autograders.getDraftProgram"> }) {
  const { paths, fileCount, mainFile, mainChoices, leftOut, problem } = program;
  return (
    <div className="stack-tight" role="status">
      {problem !== "" && (
        <Notice tone="warm" title={text("tests.failure.files")}>
          <p>{problem}</p>
        </Notice>
      )}
      {mainFile !== null && <p>{text("tests.willRun", { file: mainFile })}</p>}
      {mainChoices.length > 0 && <MainFileSelect choices={mainChoices} {...choice} />}
      {fileCount > (mainFile === null ? 0 : 1) && (
        <details open={mainFile === null && mainChoices.length === 0}>
          <summary>{text("tests.filesTested", { count: fileCount })}</summary>
          <pre className="test-output" dir="ltr">
            {[...paths, ...(fileCount > paths.length ? ["…"] : [])].join("\n")}
          </pre>
        </details>
      )}
      <LeftOut leftOut={leftOut} />
    </div>
  );
}

/** Asks which file the tests should run, if that is still unclear after submitting. */
export function ChooseMainFile({
  choices,
  ...attempt
}: Pick<ChoiceProps, "choices"> & { readonly submissionId: string; readonly attempt: number }) {
  const [path, setPath] = useState("");
  const choose = useCommand("autograders.chooseMainFile");
  return (
    <div className="stack-tight">
      <MainFileSelect choices={choices} value={path} onChange={setPath} />
      <ErrorNotice error={choose.error} />
      <div>
        <Button
          look="primary"
          isDisabled={path === ""}
          isPending={choose.isPending}
          onPress={() => void choose.run({ ...attempt, path }).catch(() => undefined)}
        >
          {text("tests.runChosen")}
        </Button>
      </div>
    </div>
  );
}
