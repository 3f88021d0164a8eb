/** Tells instructors that the tutor could explain, as long as the school has no chat model. */
import { Link } from "@tanstack/react-router";
import { useState } from "react";
import { useMe } from "../../app/frame/me.ts";
import { useRead } from "../../client/data.ts";
import { Button } from "../../ui/button.tsx";
import { Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import "./messages.ts";

/** Remembers on this device that the hint was hidden. */
export function ModelHint({ courseId }: { readonly courseId: string }) {
  const isAdmin = useMe().roles.includes("admin");
  const key = "lyceum-model-hint:tutor";
  const [isHidden, setHidden] = useState(() => localStorage.getItem(key) !== null);
  const model = useRead("language-models.getCourseModel", { courseId }, { enabled: !isHidden }).data;
  if (isHidden || model?.name !== null) return null;
  function hide() {
    localStorage.setItem(key, "hidden");
    setHidden(true);
  }
  return (
    <div className="section">
      <Notice title={text("language-models.hint.title")}>
        <p>{text(isAdmin ? "language-models.hint.text" : "language-models.hint.askAdmin")}</p>
        <div className="row">
          {isAdmin && (
            <Link to="/language-models" className="button" data-look="plain">
              {text("language-models.hint.choose")}
            </Link>
          )}
          <Button look="quiet" onPress={hide}>
            {text("language-models.hint.hide")}
          </Button>
        </div>
      </Notice>
    </div>
  );
}
