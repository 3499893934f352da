// Membership changes (thesis, chapter 4): learners, single changes and joint consensus.
module membership {
  import state.* from "./state"
  import quorum.* from "./quorum"
  import additions.* from "./additions"

  type Change =
    | AddLearner(Id)
    | SetVoters(Set[Id])  // promotes learners, and removes the voters that are not in the set
    | Readmit({ id: Id, incarnation: int })

  /// Thesis 4.1: one change at a time, and none before the leader has committed in its term.
  pure def mayChange(s: Server, change: Change): bool = {
    val c = s.log.configuration()
    s.hasCommittedInTerm() and not(s.isChanging()) and match change {
      | AddLearner(id) => not(c.members().contains(id))
      | SetVoters(voters) => and {
          voters != c.voters and voters != Set(),
          // Thesis 4.2.1: a new voter has caught up as a learner.
          voters.exclude(c.voters).forall(id =>
            c.learners.contains(id) and s.peers.get(id).matchIndex >= s.commitIndex),
        }
      | Readmit(disk) => disk.id != s.id and not(c.counts(disk.id, disk.incarnation))
    }
  }

  pure def withoutFormerMembers(c: Configuration): Configuration = {
    val ids = c.incarnations.keys().intersect(c.members())
    { ...c, incarnations: ids.mapBy(id => c.incarnations.get(id)) }
  }

  /// Thesis 4.3: a change of several voters passes through a joint configuration.
  pure def withVoters(s: Server, voters: Set[Id]): Configuration = {
    val c = s.log.configuration()
    val promoted = voters.exclude(c.voters)
    val isSingle = promoted.size() + c.voters.exclude(voters).size() == 1
    withoutFormerMembers({
      voters: voters,
      outgoing: if (isSingle) Set() else c.voters,
      learners: c.learners.exclude(voters),
      incarnations:
        promoted.fold(c.incarnations, (disks, id) => disks.put(id, s.peers.get(id).incarnation)),
    })
  }

  pure def forget(s: Server, id: Id): Server = { ...s, peers: s.peers.set(id, NO_PROGRESS) }

  pure def changeMembers(s: Server, change: Change): Server = {
    val c = s.log.configuration()
    match change {
      | AddLearner(id) =>
          s.forget(id).appendEntry(Members({ ...c, learners: c.learners.union(Set(id)) }))
      | SetVoters(voters) => s.appendEntry(Members(s.withVoters(voters)))
      | Readmit(disk) =>
          s.forget(disk.id).appendEntry(Members(c.readmitted(disk.id, disk.incarnation)))
    }
  }

  /// Once its configuration is committed, a leader leaves a joint configuration (4.3), or steps
  /// down if it has no vote (4.2.2).
  pure def completeChange(s: Server): Server =
    if (s.role != Leader or s.isChanging() or not(s.hasCommittedInTerm())) s
    else {
      val c = s.log.configuration()
      val incoming = withoutFormerMembers({ ...c, outgoing: Set() })
      if (c.outgoing != Set()) s.appendEntry(Members(incoming))
      else if (not(c.voters.contains(s.id))) s.becomeFollower()
      else s
    }
}
