// Tells the addresses of a real deployment from those of a laptop or a test.

const LOOPBACK = /^(?:\w+:\/\/)?(?:.*@)?(?:localhost|127(?:\.\d+){3}|\[::1\])(?:[:/]|$)/i;

/**
 * True for a `host:port` or a URL beyond loopback. False for a plain name, which only a network in
 * memory or a broker can deliver to.
 */
export function isRemoteAddress(address: string | undefined): boolean {
  return address !== undefined && address.includes(":") && !LOOPBACK.test(address);
}
