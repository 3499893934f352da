// A separate entry point for the bridge, which can be imported without loading the driver.

export {
  type BridgedTransport,
  type BridgeOptions,
  bridgeTransports,
} from "./bridge-transports.ts";
