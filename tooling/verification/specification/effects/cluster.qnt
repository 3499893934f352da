// Models the members, their clients and Raft. Raft is abstracted to a single log of committed
// entries, which each member applies at its own pace. Proposals can be committed at any later time,
// in any order, or not at all.
module cluster {
  import replica.* from "./replica"
  import leader.* from "./leader"

  // Records each step and its parameters, so that the run can be replayed against the real code.
  type Step =
    | Init
    | Submit({ member: str, attempt: Attempt })
    | Commit(Name)
    | Fail({ member: str, name: Name, isRejected: bool })
    | Apply({ member: str })
    | Elect({ member: str })
    | StepDown({ member: str })
    | Restart({ member: str, hasSnapshot: bool })
    | Install({ member: str, source: str })

  pure val MEMBERS = Set("a", "b")

  type Cluster = {
    members: str -> Member,
    term: int,
    log: List[{ term: int, proposal: Proposal }],
    proposals: Set[Proposal],  // proposals that could still be committed
    calls: Set[Call],          // every call so far, since any of them can be redelivered
    attempts: int,
    // The calls and attempts that clients have been told had no effect.
    rejectedCalls: Set[Call],
    droppedAttempts: Set[int],
  }

  var cluster: Cluster
  var lastStep: Step

  action init = all {
    lastStep' = Init,
    cluster' = {
      members: MEMBERS.mapBy(_ => started(EMPTY, 0)),
      term: 0, log: [], proposals: Set(), calls: Set(), attempts: 0,
      rejectedCalls: Set(), droppedAttempts: Set(),
    },
  }

  def member(id: str): Member = cluster.members.get(id)

  // The current cluster state, with the previous step's outputs cleared.
  val now: Cluster =
    { ...cluster, members: MEMBERS.mapBy(id => { ...member(id), released: [], proposed: [] }) }

  pure def setOf(list: List[a]): Set[a] = list.foldl(Set(), (found, each) => found.union(Set(each)))

  // Applies `rule` to one member, then hands its proposals to Raft and its responses to the
  // clients.
  pure def update(c: Cluster, id: str, rule: Member => Member): Cluster =
    val m = rule(c.members.get(id))
    val responses = setOf(m.released)
    val rejected =
      responses.filter(a => Set(Rejected, Failed, UnknownCommand).contains(a.completion))
    val dropped = responses.filter(a => a.completion == Dropped)
    {
      ...c,
      members: c.members.set(id, m),
      proposals: c.proposals.union(setOf(m.proposed)),
      rejectedCalls: c.rejectedCalls.union(rejected.map(a => a.attempt.call)),
      droppedAttempts: c.droppedAttempts.union(dropped.map(a => a.attempt.id)),
    }

  action become(step: Step, after: Cluster): bool = all { lastStep' = step, cluster' = after }

  // Delivers a call to a member. This can be the first attempt, a retry or a delayed duplicate.
  action submit(id: str, call: Call, acknowledged: int): bool =
    val attempt = { id: cluster.attempts + 1, call: call, acknowledged: acknowledged }
    val sent = { ...now, calls: cluster.calls.union(Set(call)), attempts: attempt.id }
    become(Submit({ member: id, attempt: attempt }), sent.update(id, m => m.onAttempt(attempt)))

  action commitProposal(proposal: Proposal): bool = all {
    cluster.proposals.contains(proposal),
    become(Commit(proposal.name), {
      ...now,
      log: cluster.log.append({ term: cluster.term, proposal: proposal }),
      proposals: cluster.proposals.exclude(Set(proposal)),
    }),
  }

  // Raft reports that a proposal was either rejected or timed out.
  action failProposal(id: str, name: Name, isRejected: bool): bool =
    val rejected = cluster.proposals.filter(proposal => isRejected and proposal.name == name)
    val reported = { ...now, proposals: cluster.proposals.exclude(rejected) }
    all {
      member(id).awaited.exists(sent => sent.name == name),
      isRejected implies rejected != Set(),
      become(
        Fail({ member: id, name: name, isRejected: isRejected }),
        reported.update(id, m => m.onProposalFailed(name, isRejected))),
    }

  action applyNext(id: str): bool = all {
    member(id).applied < cluster.log.length(),
    val entry = cluster.log[member(id).applied]
    all {
      // A leader always steps down before it sees an entry from a later term.
      member(id).phase == Follower or entry.term <= member(id).term,
      become(Apply({ member: id }), now.update(id, m => m.onEntry(entry.proposal, entry.term))),
    },
  }

  // Any member can win an election, including the previous leader. A deposed leader keeps acting as
  // leader until it steps down.
  action elect(id: str): bool =
    val term = cluster.term + 1
    become(Elect({ member: id }), { ...now, term: term }.update(id, m => m.becomeLeader(term)))

  action stepDown(id: str): bool = all {
    member(id).phase != Follower,
    become(StepDown({ member: id }), now.update(id, becomeFollower)),
  }

  // Restarts a member, either from a snapshot of its committed state or by replaying the whole log.
  action restart(id: str, hasSnapshot: bool): bool =
    pure def start(m) = if (hasSnapshot) started(m.committed, m.applied) else started(EMPTY, 0)
    become(Restart({ member: id, hasSnapshot: hasSnapshot }), now.update(id, start))

  // A follower installs a snapshot from a member that has applied more entries.
  action install(id: str, source: str): bool =
    val other = member(source)
    all {
      member(id).phase == Follower,
      member(id).applied < other.applied,
      become(
        Install({ member: id, source: source }),
        now.update(id, m => { ...m, committed: other.committed, applied: other.applied })),
    }
}
