/** Who is in the class, and what hosts can do about each student. */
import { useState } from "react";
import { Button } from "../../../ui/button.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { Avatar, Badge } from "../../../ui/elements.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Menu } from "../../../ui/menu.tsx";
import { text } from "../../../ui/text.ts";
import type { ClassRoom } from "../classes.ts";
import { useClass } from "./class-context.ts";
import { useMute } from "./controls.tsx";

type Person = ClassRoom["view"]["people"][number];

/** With more people, hosts get a search field. */
const shownMax = 40;

export function People() {
  const { view, me, send } = useClass();
  const { host } = me;
  const [sought, setSought] = useState("");
  const matches = (host?.people ?? view.people).filter(({ name }) =>
    name.toLowerCase().includes(sought.toLowerCase()),
  );
  const shown = matches.slice(0, shownMax);
  const moreCount = (host === undefined ? view.presentCount : matches.length) - shown.length;
  return (
    <>
      {host !== undefined && (host.people.length > shownMax || sought !== "") && (
        <TextField
          label={text("live-classes.findPerson")}
          type="search"
          value={sought}
          onChange={setSought}
        />
      )}
      <ul className="class-list" tabIndex={0} aria-label={text("live-classes.people")}>
        {shown.map((person) => (
          <li key={person.personId}>
            <Avatar name={person.name} />
            <bdi className="grow">{person.name}</bdi>
            {person.isHost && <Badge tone="accent">{text("live-classes.host")}</Badge>}
            {person.isHandRaised && <Badge tone="warm">{text("live-classes.handRaised")}</Badge>}
            {person.isInvited && <Badge tone="good">{text("live-classes.speaker")}</Badge>}
            {host !== undefined && !person.isHost && <StudentMenu student={person} />}
          </li>
        ))}
        {moreCount > 0 && <li className="faint">{text("live-classes.morePeople", { count: moreCount })}</li>}
        {host?.removed.map(({ personId, name }) => (
          <li key={personId}>
            <bdi className="grow faint">{text("live-classes.removedName", { name })}</bdi>
            <Button look="quiet" onPress={() => void send("remove", { personId, isRemoved: false })}>
              {text("live-classes.readmit")}
            </Button>
          </li>
        ))}
      </ul>
    </>
  );
}

function StudentMenu({ student: { personId, name, isInvited, isHandRaised } }: { readonly student: Person }) {
  const { liveClass, send } = useClass();
  const [isRemoving, setRemoving] = useState(false);
  const mute = useMute();
  const audio = [
    {
      id: "invite",
      label: text(isInvited ? "live-classes.uninvite" : "live-classes.invite"),
      run: () => void send("invite", { personId, isInvited: !isInvited }),
    },
    { id: "mute", label: text("live-classes.microphone.stop"), run: () => mute(personId) },
  ];
  const lower = {
    id: "lower",
    label: text("live-classes.lowerHand"),
    run: () => void send("lowerHand", { personId }),
  };
  return (
    <>
      <Menu
        label={text("actionsFor", { name })}
        actions={[
          ...(liveClass.hasVideo ? audio : []),
          ...(isHandRaised ? [lower] : []),
          {
            id: "remove",
            label: text("live-classes.remove"),
            isDangerous: true,
            run: () => setRemoving(true),
          },
        ]}
      />
      <ConfirmDialog
        title={text("live-classes.removeTitle", { name })}
        isOpen={isRemoving}
        isLive
        isDanger
        onClose={() => setRemoving(false)}
        confirmLabel={text("live-classes.remove")}
        cancelLabel={text("cancel")}
        onConfirm={async () => void (await send("remove", { personId, isRemoved: true }))}
      >
        <p>{text("live-classes.removeHint")}</p>
      </ConfirmDialog>
    </>
  );
}

/** Shows hosts who is next, whichever panel they have open. */
export function RaisedHands() {
  const { liveClass, view, send } = useClass();
  const first = view.people.find(({ isHandRaised }) => isHandRaised);
  if (first === undefined) return null;
  const { personId, name } = first;
  return (
    <div className="class-card" data-tone="warm">
      <p>
        {view.handCount === 1
          ? text("live-classes.hand", { name })
          : text("live-classes.hands", { name, count: view.handCount - 1 })}
      </p>
      <div className="row">
        {liveClass.hasVideo && (
          <Button onPress={() => void send("invite", { personId, isInvited: true })}>
            {text("live-classes.invite")}
          </Button>
        )}
        <Button look="quiet" onPress={() => void send("lowerHand", { personId })}>
          {text("live-classes.lowerHand")}
        </Button>
      </div>
    </div>
  );
}
