import type { Store } from "./port.ts";

/** The same store with other ways to read and write, which usually add something and then call the original. */
export function withAccess(store: Store, access: Pick<Store, "read" | "write">): Store {
  return new Proxy(store, {
    get(target, name) {
      if (name === "read" || name === "write") return access[name];
      const member: unknown = Reflect.get(target, name);
      return typeof member === "function" ? member.bind(target) : member;
    },
  });
}
