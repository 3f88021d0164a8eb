/** The bus in a helper process. Everything goes through the main process. */
import type { Bus, BusListener } from "#engines/bus/port.ts";
import type { Channel } from "./channel.ts";
import type { HelperServices, MainServices } from "./protocol.ts";

export function helperBus(
  main: Channel<MainServices>,
  node: string,
): { bus: Bus; inbox: HelperServices["inbox"] } {
  const relay = main.oneWay("bus");
  const listeners = new Map<string, BusListener>();
  return {
    bus: {
      node,
      process: String(process.pid),
      send: relay.send,
      listen(address, listener) {
        listeners.set(address, listener);
        relay.forward(address);
        return () => void listeners.delete(address);
      },
      close: async () => listeners.clear(),
    },
    inbox: { deliver: (from, to, message) => listeners.get(to)?.(message, from) },
  };
}
