/** Where a launch from another LMS signs someone in. The address has the launch, and this browser's storage its key. */
import { useEffect, useState } from "react";
import { CallError, command, read } from "../../../client/client.ts";
import { Gate } from "../../../shared/gate/gate.tsx";
import { Button } from "../../../ui/button.tsx";
import { PageTitle } from "../../../ui/elements.tsx";
import { PlainForm } from "../../../ui/forms/plain-form.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { reasonOf } from "../../../ui/toast.tsx";
import { deviceKey } from "../../identity/sessions/sign-in.tsx";
import { SecondStep, type SecondStepProps } from "../../identity/two-step/second-step.tsx";
import "../messages.ts";

type Stage =
  | { readonly name: "opening" }
  | { readonly name: "failed" | "signIn" | "provider"; readonly message: string }
  | { readonly name: "link"; readonly personName: string }
  | ({ readonly name: "secondStep" } & Pick<SecondStepProps, "step" | "challengeToken">);

/** What the server's login page has stored for the launch in the address. */
function storedLaunch() {
  const [launchId = "", nonce = ""] = location.hash.slice(1).split(".");
  const name = `lyceum-launch-${nonce}`;
  const browserKey = localStorage.getItem(name);
  return {
    proof: browserKey === null ? null : { launchId, browserKey },
    arrive(deviceToken?: string) {
      if (deviceToken !== undefined) localStorage.setItem(deviceKey, deviceToken);
      localStorage.removeItem(name);
      location.replace(`/launches/${launchId}`);
    },
  };
}

async function nextStage({ proof, arrive }: ReturnType<typeof storedLaunch>): Promise<Stage> {
  if (proof === null) return { name: "opening" };
  try {
    if (new URLSearchParams(location.search).has("link"))
      return { name: "link", personName: (await read("identity.whoAmI", {})).person.name };
    const deviceToken = localStorage.getItem(deviceKey);
    const signedIn = await command("lti.completeLaunch", {
      ...proof,
      ...(deviceToken !== null && { deviceToken }),
    });
    const { secondStep: step, challengeToken } = signedIn;
    if (step !== null && challengeToken !== null) return { name: "secondStep", step, challengeToken };
    arrive(signedIn.deviceToken);
    return { name: "opening" };
  } catch (error) {
    const code = error instanceof CallError ? error.code : null;
    if (code !== "provider_required")
      return { name: code === "link_required" ? "signIn" : "failed", message: reasonOf(error) };
    try {
      await command("lti.continueLaunch", proof);
      arrive();
      return { name: "opening" };
    } catch (failure) {
      const needsSession = failure instanceof CallError && [401, 403].includes(failure.status);
      return {
        name: needsSession ? "provider" : "failed",
        message: reasonOf(needsSession ? error : failure),
      };
    }
  }
}

export function LaunchPage() {
  const [launch] = useState(storedLaunch);
  const [stage, setStage] = useState<Stage>({ name: "opening" });
  useEffect(() => void nextStage(launch).then(setStage), [launch]);
  const { proof, arrive } = launch;
  const startAgain = text("lti.launch.otherBrowser");

  if (proof === null || stage.name === "failed")
    return (
      <Gate>
        <PageTitle title={text("lti.launch.failed")} />
        <Notice tone="warm">{stage.name === "failed" ? stage.message : startAgain}</Notice>
      </Gate>
    );
  if (stage.name === "provider")
    return (
      <Gate>
        <PageTitle title={text("lti.launch.signInFirst")} />
        <p>{stage.message}</p>
        <a
          className="button"
          data-look="primary"
          href={`/sign-in?next=${encodeURIComponent(`/launch${location.hash}`)}`}
        >
          {text("signIn.title")}
        </a>
      </Gate>
    );
  if (stage.name === "secondStep")
    return (
      <Gate>
        <SecondStep
          step={stage.step}
          challengeToken={stage.challengeToken}
          onSignedIn={arrive}
          onAgain={() => setStage({ name: "failed", message: startAgain })}
        />
      </Gate>
    );
  return (
    <Gate>
      <PageTitle title={text(stage.name === "opening" ? "lti.launch.opening" : "lti.launch.linkTitle")} />
      {stage.name === "signIn" && (
        <>
          <p>{stage.message}</p>
          <a
            className="button"
            data-look="primary"
            href={`/sign-in?next=${encodeURIComponent(`/launch?link=1${location.hash}`)}`}
          >
            {text("lti.launch.signIn")}
          </a>
        </>
      )}
      {stage.name === "link" && (
        <PlainForm onSubmit={(key) => command("lti.linkPlatformAccount", proof, key).then(() => arrive())}>
          {({ isPending }) => (
            <>
              <p>{text("lti.launch.linkText", { name: stage.personName })}</p>
              <Button type="submit" look="primary" isPending={isPending}>
                {text("lti.launch.link")}
              </Button>
            </>
          )}
        </PlainForm>
      )}
    </Gate>
  );
}
