/** The host's page of a class in a room: the code for the projector, or the names to tap. */
import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { useCommand, useRead } from "../../../client/data.ts";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { Button } from "../../../ui/button.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { QrCode } from "../../../ui/qr-code.tsx";
import { text } from "../../../ui/text.ts";
import { reasonOf, toast } from "../../../ui/toast.tsx";
import { Attendance } from "../after/list-attendance.tsx";
import { classPath, type LiveClass } from "../classes.ts";

interface Props {
  readonly liveClass: LiveClass;
}

export function RollCall({ liveClass }: Props) {
  const isLive = liveClass.state === "live";
  // Once the page has shown a code, it's probably on a projector. Names then only appear on request.
  const [isProjected, setProjected] = useState(false);
  const [showsNames, setShowsNames] = useState(false);
  if (isLive && !isProjected) setProjected(true);
  return (
    <>
      <IfOpen>{isLive ? <Code liveClass={liveClass} /> : <StartCheckIn liveClass={liveClass} />}</IfOpen>
      {isProjected && (
        <Checkbox isSelected={showsNames} onChange={setShowsNames}>
          {text("live-classes.code.names")}
        </Checkbox>
      )}
      {(showsNames || !isProjected) && <Attendance classId={liveClass.classId} />}
    </>
  );
}

function StartCheckIn({ liveClass: { classId, hasSchoolNetworks } }: Props) {
  const [isNetworkOnly, setNetworkOnly] = useState(false);
  const start = useCommand("live-classes.startCheckIn");
  return (
    <div className="row">
      <Button
        look="primary"
        isPending={start.isPending}
        onPress={() => void start.run({ classId, isNetworkOnly }).catch((error) => toast(reasonOf(error)))}
      >
        {text("live-classes.code.show")}
      </Button>
      {hasSchoolNetworks && (
        <Checkbox isSelected={isNetworkOnly} onChange={setNetworkOnly}>
          {text("live-classes.code.networkOnly")}
        </Checkbox>
      )}
    </div>
  );
}

function Code({ liveClass }: Props) {
  const { classId } = liveClass;
  const current = useRead("live-classes.getCheckInCode", { classId });
  const end = useCommand("live-classes.endClass");
  return (
    <Loaded of={current}>
      {({ code, attendedCount }) =>
        code !== null && (
          <div className="roll-call">
            <QrCode
              className="roll-call-qr"
              label={text("live-classes.code.qr")}
              text={`${location.origin}${classPath(liveClass)}?code=${code}`}
            />
            <div className="stack">
              <p>{text("live-classes.code.how", { host: location.host })}</p>
              <p className="roll-call-code">
                <bdi dir="ltr">
                  {code.slice(0, 3)} {code.slice(3)}
                </bdi>
              </p>
              <p>{text("live-classes.code.count", { number: attendedCount })}</p>
              <div className="row">
                <Button
                  look="primary"
                  isPending={end.isPending}
                  onPress={() => void end.run({ classId }).catch((error) => toast(reasonOf(error)))}
                >
                  {text("live-classes.code.end")}
                </Button>
              </div>
              <p className="faint">{text("live-classes.code.endHint")}</p>
            </div>
          </div>
        )
      }
    </Loaded>
  );
}
