/** Shows a placeholder while data loads, and an error if it fails. */
import type { ReactNode } from "react";
import { CallError } from "../../client/client.ts";
import { Button } from "../../ui/button.tsx";
import { Skeleton } from "../../ui/elements.tsx";
import { ErrorNotice, Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";

export interface LoadedProps<Data> {
  readonly of: {
    readonly data: Data | undefined;
    readonly error: unknown;
    readonly refetch: () => Promise<unknown>;
  };
  readonly lines?: number;
  readonly children: (data: Data) => ReactNode;
}

export function Loaded<Data>({ of, lines, children }: LoadedProps<Data>) {
  if (of.data !== undefined) return children(of.data);
  if (of.error !== null) return <NotLoaded of={of} />;
  return <Skeleton {...(lines === undefined ? {} : { lines })} />;
}

/** Without a network, it's no error that something isn't on the device, and trying again doesn't help. */
function NotLoaded({ of: { error, refetch } }: Pick<LoadedProps<unknown>, "of">) {
  if (error instanceof CallError && error.status === 0 && !navigator.onLine)
    return <Notice>{text("error.notSaved")}</Notice>;
  const notice = <ErrorNotice error={error} onRetry={() => void refetch()} />;
  return error instanceof CallError && error.code === "closed_book" ? (
    <div className="paused">{notice}</div>
  ) : (
    notice
  );
}

export interface PagedProps<Page extends { readonly items: readonly unknown[] }> {
  readonly of: {
    readonly data: { readonly pages: readonly Page[] } | undefined;
    readonly error: unknown;
    readonly hasNextPage: boolean;
    readonly isFetchingNextPage: boolean;
    readonly fetchNextPage: () => Promise<unknown>;
    readonly refetch: () => Promise<unknown>;
  };
  readonly children: (items: readonly Page["items"][number][]) => ReactNode;
}

/** A list with a button that loads more. */
export function Paged<Page extends { readonly items: readonly unknown[] }>({
  of,
  children,
}: PagedProps<Page>) {
  if (of.data === undefined) return of.error !== null ? <NotLoaded of={of} /> : <Skeleton />;
  return (
    <div className="stack">
      {children(of.data.pages.flatMap((page) => page.items))}
      {of.hasNextPage && (
        <div>
          <Button isPending={of.isFetchingNextPage} onPress={() => void of.fetchNextPage()}>
            {text("more")}
          </Button>
        </div>
      )}
    </div>
  );
}
