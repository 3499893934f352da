// Serves a node over HTTP and to clients. It has its own entry point, so that an application
// without ports does not load the HTTP server.

export * from "@quorate/server";
export * from "@quorate/server/http";
