// Short scripted runs with a single leader. Each one shows why a rule is needed, because it
// violates an invariant if that rule is removed. To run one, pass it as the initial action, as in
// `quint run --init lateBatch`.
module scenarios {
  import replica.* from "./replica"
  import leader.* from "./leader"
  import cluster.* from "./cluster"
  import properties.* from "./properties"
  export properties.*

  // Moves refer to proposals by the order they were made in (starting from 1), so that scenarios
  // still work when an injected bug changes how batches are named.
  type Move =
    | Start
    | Send({ number: int, command: Command, acknowledged: int })
    | Log(int)
    | Reject(int)
    | TimeOut(int)
    | ApplyEntry

  pure def send(number: int, command: Command): Move =
    Send({ number: number, command: command, acknowledged: 1 })

  // Every scenario starts with an election, so proposal 1 is always the leader's barrier.
  pure val BEGINNING = [Start, Log(1), ApplyEntry]

  var script: List[Move]
  var proposed: List[Proposal]

  action play(moves: List[Move]): bool =
    all { init, script' = BEGINNING.concat(moves), proposed' = [] }

  // The second call's value is computed from a write that ends up being lost.
  action lostPredecessor =
    play([send(1, Add("x")), send(2, Add("x")), Reject(2), Log(3), ApplyEntry])

  // Batch 5 builds on batch 4, but batch 2 commits in its place. Proposal 3 is a barrier.
  action lateBatch = play([
    send(1, Add("x")), TimeOut(2), Log(3), ApplyEntry,
    send(2, Add("y")), send(3, Add("y")), Log(2), ApplyEntry, Log(5), ApplyEntry,
  ])

  // Call 3 is rejected because of call 2, but call 2's batch is lost, so retrying call 3 succeeds.
  action lostRejection = play([
    send(1, Add("x")), Log(2), ApplyEntry,
    send(2, Take("x")), send(3, Take("x")), Reject(3), Log(5), ApplyEntry,
    send(3, Take("x")), Log(6), ApplyEntry,
  ])

  // A duplicate arrives before the original attempt has committed.
  action pendingDuplicate =
    play([send(1, Add("x")), send(1, Add("x")), Log(2), ApplyEntry, Log(3), ApplyEntry])

  // A duplicate of a rejected call arrives at a point where it would succeed.
  action rejectedDuplicate = play([
    send(1, Take("x")), Log(2), ApplyEntry,
    send(2, Add("x")), Log(3), ApplyEntry,
    send(1, Take("x")), Log(4), ApplyEntry,
  ])

  // A duplicate arrives after the original result has been discarded.
  action acknowledgedDuplicate = play([
    send(1, Add("x")), Log(2), ApplyEntry,
    Send({ number: 2, command: Add("y"), acknowledged: 2 }), Log(3), ApplyEntry,
    send(1, Add("x")), Log(4), ApplyEntry,
  ])

  action anyScenario = any {
    lostPredecessor, lateBatch, lostRejection,
    pendingDuplicate, rejectedDuplicate, acknowledgedDuplicate,
  }

  action step = all {
    script != [],
    script' = script.tail(),
    val known = proposed.concat(member("a").proposed)
    all {
      proposed' = known,
      match script.head() {
        | Start => elect("a")
        | Send(s) =>
          submit("a", { session: "p", number: s.number, command: s.command }, s.acknowledged)
        | Log(n) => commitProposal(known[n - 1])
        | Reject(n) => failProposal("a", known[n - 1].name, true)
        | TimeOut(n) => failProposal("a", known[n - 1].name, false)
        | ApplyEntry => applyNext("a")
      },
    },
  }
}
