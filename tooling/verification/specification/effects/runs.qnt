// Chooses the steps for random simulation, without adding any new rules. Uniformly random steps
// would mostly be elections and restarts, and little would ever commit, so faults are made rare and
// most calls are sent to a leader.
module runs {
  import replica.* from "./replica"
  import leader.* from "./leader"
  import cluster.* from "./cluster"
  import properties.* from "./properties"
  export cluster.*
  export properties.*

  pure val COMMANDS =
    [Add("x"), Add("x"), Add("x"), Add("y"), Take("x"), Take("x"), Take("x"), Throw("x"), Missing]

  val leaders = MEMBERS.filter(id => member(id).phase != Follower)
  val running = MEMBERS.filter(id => member(id).phase == Running)

  // One in five attempts acknowledges all earlier calls, even those that haven't had a response.
  action send(targets: Set[str], call: Call): bool =
    nondet id = targets.oneOf()
    nondet die = 1.to(5).oneOf()
    submit(id, call, if (die == 1) call.number else 1)

  action newCall(targets: Set[str]): bool =
    nondet session = SESSIONS.oneOf()
    nondet command = COMMANDS.indices().oneOf()
    val number = cluster.calls.filter(call => call.session == session).size() + 1
    send(targets, { session: session, number: number, command: COMMANDS[command] })

  // Commits the oldest outstanding proposal from the current term, which is what Raft normally
  // does.
  action commitInOrder: bool =
    val awaited = MEMBERS.map(id => member(id).awaited.map(sent => sent.name)).flatten()
    val live = cluster.proposals.filter(p => p.name.term == cluster.term and p.name.in(awaited))
    nondet oldest = live.filter(p => live.forall(q => p.name.counter <= q.name.counter)).oneOf()
    commitProposal(oldest)

  // `any` picks one of the enabled steps. Each fault is only enabled for certain rolls of the die.
  action step =
    nondet die = 1.to(30).oneOf()
    nondet id = MEMBERS.oneOf()
    nondet coin = Bool.oneOf()
    any {
      newCall(running),
      nondet call = cluster.calls.oneOf() send(running, call),
      commitInOrder,
      nondet leader = leaders.oneOf() applyNext(leader),
      applyNext(id),
      all { leaders == Set() or die == 1, elect(id) },
      all { die == 2, stepDown(id) },
      all { die == 3, restart(id, coin) },
      all { die <= 6, nondet source = MEMBERS.oneOf() install(id, source) },
      all { die <= 3 or leaders.exists(l => member(l).phase == NeedsBarrier), newCall(MEMBERS) },
      all { die > 20, nondet proposal = cluster.proposals.oneOf() commitProposal(proposal) },
      all {
        die > 27 or (die > 15 and (member(id).phase == Running or member(id).queue != [])),
        nondet sent = member(id).awaited.oneOf() failProposal(id, sent.name, coin),
      },
      // A fallback so that the run doesn't end early when the roll doesn't enable any other step.
      all { running == Set() and cluster.proposals == Set(), newCall(leaders) },
    }
}
