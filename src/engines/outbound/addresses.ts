/** Which IP addresses Lyceum may call when someone other than the operator has named them. */
import ipaddr from "ipaddr.js";

export interface AddressRules {
  /** Whether the operator has listed the address in `outbound-networks`. */
  isListed(address: string): boolean;
  /** Whether it's on the public internet, or listed. */
  isAllowed(address: string): boolean;
}

/** Both lists have IP addresses or CIDR ranges. `privateNetworks` count as private, although their addresses are public. */
export function addressRules(networks: readonly string[], privateNetworks: readonly string[]): AddressRules {
  const isListed = inNetworks(networks);
  const isPrivate = inNetworks(privateNetworks);
  // Only plain unicast passes, which also keeps out ranges that wrap an IPv4 address, such as NAT64 and 6to4.
  return { isListed, isAllowed: (text) => (isPublic(text) && !isPrivate(text)) || isListed(text) };
}

/** Returns a test of whether a valid IP address is among these addresses or CIDR ranges. */
export function inNetworks(networks: readonly string[]): (text: string) => boolean {
  const ranges = networks.map((network) => {
    if (network.includes("/")) return ipaddr.parseCIDR(network);
    const address = ipaddr.parse(network);
    return [address, address.kind() === "ipv4" ? 32 : 128] as const;
  });
  return (text) => {
    // `process` turns ::ffff:10.0.0.1 into 10.0.0.1.
    const address = ipaddr.process(text);
    return ranges.some(([base, bits]) => base.kind() === address.kind() && address.match(base, bits));
  };
}

const globalIpv6 = ipaddr.parseCIDR("2000::/3");

function isPublic(text: string): boolean {
  const address = ipaddr.process(text);
  return address.range() === "unicast" && (address.kind() === "ipv4" || address.match(globalIpv6));
}
