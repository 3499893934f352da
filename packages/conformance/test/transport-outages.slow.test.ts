// Checks the transport suite's outage tests. A correct broker-based transport must pass them, and
// each defect must fail the test that's meant to catch it.

import { connect } from "node:net";
import { expect, test } from "vitest";
import { transportConformance, type TransportNetwork } from "../src/index.ts";
import { BrokeredTransport, type Mistake, startBroker } from "./brokered-transport.ts";
import { collectLaws, failureOf } from "./suite-runner.ts";

const RECONNECTS = "reconnects and resubscribes after every outage";
const QUEUE = "limits the send queue during an outage";
const CLOSE = "can be closed during an outage";
const ENCODE = "drops and reports a message that the codec can't encode";

const lawsOn = (newNetwork: () => Promise<TransportNetwork>) =>
  collectLaws((framework) =>
    transportConformance(framework, {
      name: "brokered",
      newNetwork,
      hasNoAddresses: "it uses node IDs",
      hasNoPeerLinks: "it uses a broker",
    }),
  );

const lawsOf = (mistake: Mistake) =>
  lawsOn(async () => {
    const broker = await startBroker();
    // The suite must leave this connection alone, because nothing would handle its error.
    const admin = connect(broker.port, "127.0.0.1");
    return {
      transport: (_nodeId, { codec }) => new BrokeredTransport(broker, codec, mistake),
      close() {
        admin.destroy();
        return broker.close();
      },
    };
  });

// These run concurrently, which also shows that an outage only affects its own test.
test.concurrent.each([RECONNECTS, QUEUE, CLOSE, ENCODE])(
  "a correct transport passes: %s",
  async (law) => {
    const laws = lawsOf("none");
    expect(await failureOf(laws, law)).toBeUndefined();
    expect(laws.printed.join("\n")).not.toContain("couldn't cause an outage");
  },
);

test.concurrent.each<[Mistake, string, string]>([
  ["only subscribes once", RECONNECTS, "renew its subscriptions"],
  ["only resubscribes once", RECONNECTS, "renew its subscriptions"],
  ["gives up after ten attempts", RECONNECTS, "`brokerConnected`"],
  ["only reconnects to send", RECONNECTS, "`brokerConnected`"],
  ["doesn't report a lost broker", RECONNECTS, "`brokerDisconnected`"],
  ["queues everything during an outage", QUEUE, "at most 64"],
  ["waits for the broker in close", CLOSE, "`close` doesn't wait"],
  ["throws the codec's errors", ENCODE, "`send` never throws"],
])(
  "the suite catches a transport that %s",
  async (mistake, law, rule) => {
    expect(await failureOf(lawsOf(mistake), law)).toContain(rule);
  },
  120_000,
);

// This test isn't concurrent, because an unhandled error fails all tests in progress.
test("the suite catches a transport that leaves socket errors unhandled", async () => {
  const failure = await failureOf(lawsOf("leaves socket errors unhandled"), CLOSE);
  expect(failure).toMatch(/unhandled error.*ECONNRESET/);
});
