/** The games of one course, and of all of a person's courses. */
import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { useRead } from "../../../client/data.ts";
import { isOpen, useCourse } from "../../../shared/course/course-context.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Button } from "../../../ui/button.tsx";
import { EmptyState, PageHead } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import { CreateGame } from "./create-game.tsx";
import { GameList } from "./game-list.tsx";

export function AllGamesPage() {
  const list = useRead("games.listGames", {});
  return (
    <>
      <PageHead title={text("games.title")} actions={<EnterCodeLink look="primary" />} />
      <Loaded of={list}>
        {({ games }) =>
          games.length === 0 ? (
            <EmptyState icon="play" title={text("games.none")} hint={text("games.noneAnywhere")} />
          ) : (
            <GameList games={games} showsCourse />
          )
        }
      </Loaded>
    </>
  );
}

export function CourseGamesPage() {
  const course = useCourse();
  const { courseId, mayTeach } = course;
  const [isCreating, setCreating] = useState(false);
  const list = useRead("games.listGames", { courseId });
  return (
    <section className="section" aria-labelledby="games">
      <div className="row row-apart">
        <h2 id="games">{text("games.title")}</h2>
        {!mayTeach && <EnterCodeLink look="plain" />}
        {mayTeach && isOpen(course) && (
          <Button look="primary" icon="plus" onPress={() => setCreating(true)}>
            {text("games.new")}
          </Button>
        )}
      </div>
      <Loaded of={list}>
        {({ games }) =>
          games.length === 0 ? (
            <EmptyState
              icon="play"
              title={text("games.none")}
              hint={text(mayTeach ? "games.noneTeach" : "games.noneStudent")}
            />
          ) : (
            <GameList games={games} />
          )
        }
      </Loaded>
      <p>
        <PlaceLink href="/games">{text("games.otherCourses")}</PlaceLink>
      </p>
      {isCreating && <CreateGame courseId={courseId} onClose={() => setCreating(false)} />}
    </section>
  );
}

function EnterCodeLink({ look }: { readonly look: "plain" | "primary" }) {
  return (
    <a className="button" data-look={look} href="/play">
      {text("games.enterCode")}
    </a>
  );
}
