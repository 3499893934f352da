// Defines which configuration a server uses and what counts as a quorum (thesis chapter 4).
module quorum {
  import state.* from "./state"

  pure val BOOTSTRAP_ENTRY: Configuration =
    { voters: INITIAL_VOTERS, outgoing: Set(), learners: Set(), incarnations: Map() }

  /// A server always uses the latest configuration in its log, even if it's uncommitted (thesis
  /// 4.1).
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

  /// Returns the latest committed configuration and every later one, since other servers could be
  /// using any of them. The first log entry supersedes `BOOTSTRAP_ENTRY` even before it's
  /// committed, because `BOOTSTRAP_ENTRY` would let any incarnation count.
  pure def configurationsInUse(s: Server): Set[Configuration] = {
    val settled = s.log.slice(0, min(max(s.commitIndex, 1), s.log.length()))
    s.uncommittedConfigurations().union(Set(settled.configuration()))
  }

  pure def allVoters(c: Configuration): Set[Id] = c.voters.union(c.outgoing)
  pure def members(c: Configuration): Set[Id] = c.allVoters().union(c.learners)

  pure def isMajority(ids: Set[Id], voters: Set[Id]): bool =
    2 * ids.intersect(voters).size() > voters.size()

  /// A joint configuration requires separate majorities of the old and new voters (thesis 4.3).
  pure def isQuorum(c: Configuration, ids: Set[Id]): bool =
    ids.isMajority(c.voters) and (c.outgoing == Set() or ids.isMajority(c.outgoing))
}
