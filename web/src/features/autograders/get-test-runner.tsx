/** For admins: what runs students' code, and which limits it can't enforce. */
import { Loaded } from "../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../client/contract.ts";
import { useCommand, useRead } from "../../client/data.ts";
import { Button } from "../../ui/button.tsx";

import { ErrorNotice, Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { useRunnerCheck } from "./tests-frame.tsx";

const engineNames = { podman: "Podman", docker: "Docker", kubernetes: "Kubernetes" };

export function RunnerPage() {
  useRunnerCheck();
  const found = useRead("autograders.getTestRunner", {});
  return (
    <div className="stack">
      <p className="soft">{text("runner.lead")}</p>
      <Loaded of={found}>{(runner) => <Runner {...runner} />}</Loaded>
    </div>
  );
}

function Runner({ readiness, status, isChecking }: ReadOutput<"autograders.getTestRunner">) {
  const check = useCommand("autograders.checkTestRunner");
  const accept = useCommand("autograders.acceptUnenforcedLimits");
  if (status === null) return <Notice>{text("runner.checking")}</Notice>;
  const { engine, unenforced } = status;
  const isReady = readiness === "ready";
  return (
    <div className="stack">
      {engine === null ? (
        <Notice tone="warm" title={text("runner.notReady")}>
          <p>{text("runner.install")}</p>
          <p className="soft" dir="auto">
            {status.problem}
          </p>
        </Notice>
      ) : (
        <Notice
          tone={isReady ? "good" : "warm"}
          title={text(isReady ? "runner.ready" : "runner.waitsForYou", { engine: engineNames[engine] })}
        >
          <p>{text(status.hasGvisor ? "runner.gvisor" : "runner.noGvisor")}</p>
        </Notice>
      )}
      {unenforced.length > 0 && (
        <section className="section" aria-labelledby="unenforced">
          <h2 id="unenforced">{text("runner.unenforced")}</h2>
          <ul className="stack-tight">
            {unenforced.map((limit) => (
              <li key={limit}>{text(`runner.limit.${limit}`)}</li>
            ))}
          </ul>
          <p className="soft">{text(isReady ? "runner.accepted" : "runner.advice")}</p>
        </section>
      )}
      <ErrorNotice error={accept.error ?? check.error} />
      <div className="row">
        {unenforced.length > 0 && (
          <Button
            look={isReady ? "plain" : "primary"}
            isPending={accept.isPending}
            onPress={() => void accept.run({ limits: isReady ? [] : unenforced }).catch(() => undefined)}
          >
            {text(isReady ? "runner.stop" : "runner.accept")}
          </Button>
        )}
        <Button
          icon="again"
          isPending={check.isPending}
          onPress={() => void check.run({}).catch(() => undefined)}
        >
          {text("runner.check")}
        </Button>
        {isChecking && engine === null && <span className="faint">{text("runner.keepsChecking")}</span>}
      </div>
    </div>
  );
}
