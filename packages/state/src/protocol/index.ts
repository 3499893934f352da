// The wire format for calls and their results, for use by client and server implementations. These
// functions run on every message, so they validate incoming bytes but assume that arguments match
// their declared types.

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
export { refusalIn } from "./refusals.ts";
export {
  type CallIdentity,
  type CallOrigin,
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
