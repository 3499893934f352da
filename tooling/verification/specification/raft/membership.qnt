// Membership changes (thesis chapter 4), covering learners, single-server changes and joint
// consensus.
module membership {
  import state.* from "./state"
  import quorum.* from "./quorum"
  import additions.* from "./additions"

  type Change =
    | AddLearner(Id)
    | SetVoters(Set[Id])  // promotes any learners in the set, and removes voters not in it
    | Readmit({ id: Id, incarnation: int })

  /// Only one change can be in progress at a time, and the leader must first commit an entry in its
  /// own term (thesis 4.1).
  pure def mayChange(s: Server): bool =
    s.hasCommittedInTerm() and not(s.isChanging()) and not(s.hasHandedOver)

  pure def isValid(s: Server, change: Change): bool = {
    val c = s.log.configuration()
    match change {
      | AddLearner(id) => not(c.members().contains(id))
      | SetVoters(voters) => and {
          voters != c.voters and voters != Set(),
          // New voters must have caught up as learners first (thesis 4.2.1).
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

  /// Changing more than one voter at a time requires a joint configuration (thesis 4.3).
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

  /// Resets a peer's progress. Responses to earlier heartbeat rounds are ignored, because they date
  /// from before it rejoined.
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

  /// Once its configuration is committed, the leader moves out of joint consensus (thesis 4.3). If
  /// it's no longer a voter, it steps down (4.2.2) and can tell any voter to start an election.
  pure def completeChange(s: Server): Server =
    if (s.role != Leader or s.isChanging() or not(s.hasCommittedInTerm())) s
    else {
      val c = s.log.configuration()
      if (c.outgoing != Set()) s.use(withoutFormerMembers({ ...c, outgoing: Set() }))
      else if (not(c.voters.contains(s.id))) s.becomeFollower().sendToAll(c.voters, TimeoutNow)
      else s
    }
}
