// Exposes a node over HTTP and client ports. This is a separate entry point so that applications
// that don't open any ports don't have to load the HTTP server.

export * from "@quorate/server";
export * from "@quorate/server/http";
