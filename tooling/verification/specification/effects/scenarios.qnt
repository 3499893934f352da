// Short runs with one leader. Each shows why a rule is needed: without that rule, it violates a
// property. A scenario is an initial action, as in `quint run --init lateBatch`.
module scenarios {
  import replica.* from "./replica"
  import leader.* from "./leader"
  import cluster.* from "./cluster"
  import properties.* from "./properties"
  export properties.*

  // A move names a proposal by its number among all proposals so far, from 1. So a scenario still
  // works if a planted mistake changes the names.
  type Move =
    | Start
    | Send({ number: int, command: Command, acknowledged: int })
    | Log(int)
    | Reject(int)
    | TimeOut(int)
    | ApplyEntry

  pure def send(number: int, command: Command): Move =
    Send({ number: number, command: command, acknowledged: 1 })

  // Every scenario begins with an election. Proposal 1 is the leader's barrier.
  pure val BEGINNING = [Start, Log(1), ApplyEntry]

  var script: List[Move]
  var proposed: List[Proposal]

  action play(moves: List[Move]): bool =
    all { init, script' = BEGINNING.concat(moves), proposed' = [] }

  // The second value is computed from a write that is lost.
  action lostPredecessor =
    play([send(1, Add("x")), send(2, Add("x")), Reject(2), Log(3), ApplyEntry])

  // Batch 2 commits in place of batch 4, on which batch 5 builds. Proposal 3 is a barrier.
  action lateBatch = play([
    send(1, Add("x")), TimeOut(2), Log(3), ApplyEntry,
    send(2, Add("y")), send(3, Add("y")), Log(2), ApplyEntry, Log(5), ApplyEntry,
  ])

  // Call 3 is rejected because of call 2, whose batch is lost. Its retry succeeds.
  action lostRejection = play([
    send(1, Add("x")), Log(2), ApplyEntry,
    send(2, Take("x")), send(3, Take("x")), Reject(3), Log(5), ApplyEntry,
    send(3, Take("x")), Log(6), ApplyEntry,
  ])

  // A duplicate arrives before the first attempt is committed.
  action pendingDuplicate =
    play([send(1, Add("x")), send(1, Add("x")), Log(2), ApplyEntry, Log(3), ApplyEntry])

  // The duplicate of a rejected call arrives when it would succeed.
  action rejectedDuplicate = play([
    send(1, Take("x")), Log(2), ApplyEntry,
    send(2, Add("x")), Log(3), ApplyEntry,
    send(1, Take("x")), Log(4), ApplyEntry,
  ])

  // A duplicate arrives after its completion was discarded.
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
