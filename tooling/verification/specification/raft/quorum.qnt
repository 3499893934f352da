// Which servers decide: the configuration in use, and its majorities (thesis, chapter 4).
module quorum {
  import state.* from "./state"

  pure val BOOTSTRAP_ENTRY: Configuration =
    { voters: INITIAL_VOTERS, outgoing: Set(), learners: Set(), incarnations: Map() }

  /// Thesis 4.1: a server uses the latest configuration in its log, committed or not.
  pure def configuration(log: List[Entry]): Configuration =
    log.foldl(BOOTSTRAP_ENTRY, (latest, entry) => match entry.content {
      | Members(c) => c
      | _ => latest
    })

  pure def uncommittedConfigurations(s: Server): Set[Configuration] =
    s.log.slice(s.commitIndex, s.log.length()).foldl(Set(), (found, entry) => match entry.content {
      | Members(c) => found.union(Set(c))
      | _ => found
    })

  pure def isChanging(s: Server): bool = s.uncommittedConfigurations() != Set()

  /// The latest committed configuration and all later ones. Other servers may use any of them.
  /// The first entry replaces `BOOTSTRAP_ENTRY` at once, because `BOOTSTRAP_ENTRY` lets every disk
  /// count.
  pure def configurationsInUse(s: Server): Set[Configuration] = {
    val settled = s.log.slice(0, min(max(s.commitIndex, 1), s.log.length()))
    s.uncommittedConfigurations().union(Set(settled.configuration()))
  }

  pure def allVoters(c: Configuration): Set[Id] = c.voters.union(c.outgoing)
  pure def members(c: Configuration): Set[Id] = c.allVoters().union(c.learners)

  pure def isMajority(ids: Set[Id], voters: Set[Id]): bool =
    2 * ids.intersect(voters).size() > voters.size()

  /// Thesis 4.3: a joint configuration needs a majority of the old and of the new voters.
  pure def isQuorum(c: Configuration, ids: Set[Id]): bool =
    ids.isMajority(c.voters) and (c.outgoing == Set() or ids.isMajority(c.outgoing))
}
