// The bytes of calls and their results, for authors of clients and servers.
// These functions run for each message, so they check received bytes, but trust their types.

export { bundleSize, decodeBundle } from "./bundle.ts";
export { type CallBatch, callsIn, copyCall, emptyQuery, encodeBody } from "./call.ts";
export {
  type Completion,
  decodeCompletion,
  decodeCompletions,
  dependsOnRelease,
  encodeCompletion,
  errorOf,
  rejectedWith,
} from "./completion.ts";
export {
  type CallIdentity,
  type CallRequest,
  callsOf,
  decodeCall,
  decodeRequest,
  encodeCall,
  encodeRequest,
  isBundleRequest,
  keySchema,
  markRetry,
  type Request,
  type RequestId,
  type SessionName,
  TABLES,
  traceBytesOf,
  traceparentsOf,
} from "./request.ts";
export {
  unwrap,
  type CallResult,
  decodeResult,
  encodeFailure,
  encodeResult,
  resultOf,
} from "./result.ts";
