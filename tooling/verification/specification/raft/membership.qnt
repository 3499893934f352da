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
  pure def mayChange(s: Server): bool =
    s.hasCommittedInTerm() and not(s.isChanging()) and not(s.hasHandedOver)

  pure def isValid(s: Server, change: Change): bool = {
    val c = s.log.configuration()
    match change {
      | AddLearner(id) => not(c.members().contains(id))
      | SetVoters(voters) => and {
          voters != c.voters and voters != Set(),
          // Thesis 4.2.1: a new voter has caught up as a learner.
          voters.exclude(c.voters).forall(id =>
            c.learners.contains(id) and s.peers.get(id).matchIndex >= max(1, s.commitIndex)),
        }
      | Readmit(disk) => c.voters != Set(disk.id) and not(c.counts(disk.id, disk.incarnation))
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

  /// Responses to earlier rounds belong to an earlier membership of this server.
  pure def forget(s: Server, id: Id): Server =
    { ...s, peers: s.peers.set(id, { ...NO_PROGRESS, sinceRound: s.rounds.length() }) }

  pure def use(s: Server, c: Configuration): Server = s.appendEntry(Members(c))

  pure def changeMembers(s: Server, change: Change): Server = {
    val c = s.log.configuration()
    if (not(s.mayChange())) s
    else match change {
      | AddLearner(id) => s.forget(id).use({ ...c, learners: c.learners.union(Set(id)) })
      | SetVoters(voters) => s.use(s.withVoters(voters))
      | Readmit(disk) => s.forget(disk.id).use(c.readmitted(disk.id, disk.incarnation))
    }
  }

  /// Once its configuration is committed, a leader leaves a joint configuration (4.3). If it has
  /// no vote, it steps down (4.2.2), and may tell any voter to campaign.
  pure def completeChange(s: Server): Server =
    if (s.role != Leader or s.isChanging() or not(s.hasCommittedInTerm())) s
    else {
      val c = s.log.configuration()
      if (c.outgoing != Set()) s.use(withoutFormerMembers({ ...c, outgoing: Set() }))
      else if (not(c.voters.contains(s.id))) s.becomeFollower().sendToAll(c.voters, TimeoutNow)
      else s
    }
}
