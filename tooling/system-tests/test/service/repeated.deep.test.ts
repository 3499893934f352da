// `test:deep` repeats these scenarios. At its depth, members change over every transport.
import "./identity.e2e.test.ts";
import "./members.e2e.test.ts";
import "./nats.e2e.test.ts";
import "./offline.e2e.test.ts";
import "./transport-switch.e2e.test.ts";
