// `test:deep` repeats this scenario with more restarts, and also with nodes that use discovery.
import "./rolling-restart.e2e.test.ts";
