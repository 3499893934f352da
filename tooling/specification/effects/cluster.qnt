// Members, callers and Raft. Raft is one log of committed entries, which members apply at their
// own pace. A proposal may enter this log at any later time, in any order, or never.
module cluster {
  import replica.* from "./replica"
  import leader.* from "./leader"

  type Content = FirstEntry | BatchEntry(Batch)
  type Entry = { term: int, content: Content }

  // A step with its parameters, so that a program can repeat it with the real code.
  type Step =
    | Init
    | Submit({ member: str, attempt: Attempt })
    | Commit(Name)
    | Fail({ member: str, name: Name, isRejected: bool })
    | Apply(str)
    | Elect(str)
    | StepDown(str)
    | Restart({ member: str, hasSnapshot: bool })
    | Install({ member: str, source: str })

  type Cluster = {
    members: str -> Member,
    term: int,
    log: List[Entry],
    proposals: Set[Batch],                       // may still enter the log
    awaited: Set[{ member: str, name: Name }],   // proposals whose result the proposer awaits
    calls: Set[Call],                            // every call so far; any may arrive again
    attempts: int,
    withoutEffect: Set[Call],                    // their callers were told "no effect"
  }

  pure val MEMBERS = Set("a", "b")

  var cluster: Cluster
  var lastStep: Step

  action init = all {
    lastStep' = Init,
    cluster' = {
      members: MEMBERS.mapBy(_ => started(EMPTY, 0)),
      term: 0, log: [], proposals: Set(), awaited: Set(),
      calls: Set(), attempts: 0, withoutEffect: Set(),
    },
  }

  // The cluster without the outputs of the previous step.
  val now: Cluster = {
    ...cluster,
    members: MEMBERS.mapBy(id => { ...cluster.members.get(id), released: Set(), proposed: [] }),
  }

  // Changes one member, and passes its outputs to Raft and to the callers.
  pure def update(c: Cluster, id: str, rule: Member => Member): Cluster =
    val m = rule(c.members.get(id))
    val proposed = m.proposed.foldl(Set(), (batches, batch) => batches.union(Set(batch)))
    val refusals = m.released.filter(a => Set(Refused, Failed, UnknownCommand).contains(a.outcome))
    {
      ...c,
      members: c.members.set(id, m),
      proposals: c.proposals.union(proposed),
      awaited: c.awaited.union(proposed.map(batch => { member: id, name: batch.name })),
      withoutEffect: c.withoutEffect.union(refusals.map(a => a.attempt.call)),
    }

  action become(step: Step, after: Cluster): bool = all { lastStep' = step, cluster' = after }

  // A call arrives at a member: for the first time, as a repetition, or as a late duplicate.
  action submit(id: str, call: Call): bool =
    val attempt = { id: cluster.attempts + 1, call: call }
    val sent = { ...now, calls: cluster.calls.union(Set(call)), attempts: attempt.id }
    become(Submit({ member: id, attempt: attempt }), sent.update(id, m => m.onAttempt(attempt)))

  action commit(batch: Batch): bool = all {
    cluster.proposals.contains(batch),
    become(Commit(batch.name), {
      ...now,
      log: cluster.log.append({ term: cluster.term, content: BatchEntry(batch) }),
      proposals: cluster.proposals.exclude(Set(batch)),
    }),
  }

  // Raft reports a failure. A rejected proposal never commits. After a timeout, it still may.
  action failProposal(id: str, name: Name, isRejected: bool): bool =
    val rejected = cluster.proposals.filter(batch => isRejected and batch.name == name)
    val reported = {
      ...now,
      proposals: cluster.proposals.exclude(rejected),
      awaited: cluster.awaited.exclude(Set({ member: id, name: name })),
    }
    all {
      cluster.awaited.contains({ member: id, name: name }),
      isRejected implies rejected != Set(),
      become(
        Fail({ member: id, name: name, isRejected: isRejected }),
        reported.update(id, m => m.onProposalFailed(name))),
    }

  action applyNext(id: str): bool =
    val member = cluster.members.get(id)
    if (member.applied == cluster.log.length()) all { false, become(lastStep, cluster) }
    else
      val entry = cluster.log[member.applied]
      val counted = now.update(id, m => { ...m, applied: m.applied + 1 })
      all {
        // A leader steps down before it receives an entry of a later term.
        member.role == Follower or entry.term <= member.term,
        become(Apply(id), match entry.content {
          | FirstEntry => counted.update(id, m => m.onFirstEntry(entry.term))
          | BatchEntry(batch) =>
            { ...counted, awaited: cluster.awaited.exclude(Set({ member: id, name: batch.name })) }
              .update(id, m => m.onBatch(batch, entry.term))
        }),
      }

  // Any member may win, also the last leader. Another leader goes on until it steps down.
  action elect(id: str): bool =
    val term = cluster.term + 1
    val log = cluster.log.append({ term: term, content: FirstEntry })
    become(Elect(id), { ...now, term: term, log: log }.update(id, m => m.becomeLeader(term)))

  action stepDown(id: str): bool = all {
    cluster.members.get(id).role != Follower,
    become(StepDown(id), now.update(id, becomeFollower)),
  }

  // A member restarts from a snapshot of its committed state, or applies the whole log again.
  action restart(id: str, hasSnapshot: bool): bool =
    val stopped = { ...now, awaited: cluster.awaited.filter(proposal => proposal.member != id) }
    pure def start(m) = if (hasSnapshot) started(m.committed, m.applied) else started(EMPTY, 0)
    become(Restart({ member: id, hasSnapshot: hasSnapshot }), stopped.update(id, start))

  // A follower installs the snapshot of a member that has applied more.
  action install(id: str, source: str): bool =
    val other = cluster.members.get(source)
    all {
      cluster.members.get(id).role == Follower,
      cluster.members.get(id).applied < other.applied,
      become(
        Install({ member: id, source: source }),
        now.update(id, m => { ...m, committed: other.committed, applied: other.applied })),
    }
}
