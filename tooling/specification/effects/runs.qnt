// Chooses the steps of random runs. Blind choices would mostly elect and restart, and rarely
// commit. So faults are rare here, and most calls go to a leader. This file adds no rule.
module runs {
  import replica.* from "./replica"
  import leader.* from "./leader"
  import cluster.* from "./cluster"
  import properties.* from "./properties"
  export cluster.*
  export properties.*

  pure val COMMANDS =
    [Add("x"), Add("x"), Add("y"), Take("x"), Take("x"), Take("y"), Throw("x"), Missing]

  val leaders = MEMBERS.filter(id => cluster.members.get(id).role != Follower)

  // The next call of a session. Its caller acknowledges all earlier calls, or no further ones.
  def nextCall(session: str, command: Command, acknowledgesAll: bool): Call =
    val earlier = cluster.calls.filter(call => call.session == session)
    val number = earlier.size() + 1
    val acknowledged = earlier.fold(1, (n, call) => larger(n, call.acknowledged))
    {
      session: session,
      number: number,
      acknowledged: if (acknowledgesAll) number else acknowledged,
      command: command,
    }

  action newCall(targets: Set[str]): bool =
    nondet id = targets.oneOf()
    nondet session = SESSIONS.oneOf()
    nondet command = COMMANDS.indices().oneOf()
    nondet die = 1.to(4).oneOf()
    submit(id, nextCall(session, COMMANDS[command], die == 1))

  action repeatedCall: bool =
    nondet id = leaders.oneOf()
    nondet call = cluster.calls.oneOf()
    submit(id, call)

  // Commits the oldest batch in flight, as Raft does without faults.
  action commitInOrder: bool =
    nondet batch = cluster.proposals.filter(batch =>
      batch.name.term == cluster.term
        and cluster.proposals.forall(other => other.name != batch.predecessor)).oneOf()
    commit(batch)

  // `any` takes one of the possible steps. A step behind `die <= n` is offered in n of 20 cases.
  action step =
    nondet die = 1.to(20).oneOf()
    nondet id = MEMBERS.oneOf()
    nondet coin = Bool.oneOf()
    any {
      newCall(leaders),
      all { die > 4, repeatedCall },
      commitInOrder,
      applyNext("a"),
      applyNext("b"),
      nondet leader = leaders.oneOf() applyNext(leader),
      all { leaders == Set() or die == 1, elect(id) },
      all { die == 2, stepDown(id) },
      all { die == 3, restart(id, coin) },
      all { die == 4, newCall(MEMBERS) },
      all { die == 5, nondet source = MEMBERS.oneOf() install(id, source) },
      all { die > 12, nondet batch = cluster.proposals.oneOf() commit(batch) },
      all {
        die > 12,
        nondet proposal = cluster.awaited.oneOf()
        failProposal(proposal.member, proposal.name, coin),
      },
    }
}
