// Runs follow plans, because purely random events would almost never elect a leader. A plan can
// only pick events that cluster.qnt allows, and any others are skipped. That lets a plan attempt an
// attack that will only succeed if one of the rules is wrong.
module plans {
  import state.* from "./state"
  import quorum.* from "./quorum"
  import additions.* from "./additions"
  import cluster.* from "./cluster"

  type Cue =
    | At((Id, Event))
    | Talk(Set[Id])     // these servers persist and exchange messages until they're all idle
    | Deliver((Id, Id)) // delivers every message from the first server to the second
    | Feed((Id, Id))    // the first server sends the entries that the second is missing
    | Expire(Set[Id])   // advances the clock until these servers' election timers can fire

  pure def sharedLength(x: List[Entry], y: List[Entry]): int =
    range(1, x.length() + 1).select(index => y.holds(x.idAt(index))).length()

  /// True if a majority has responded to a heartbeat round within the leader's election timeout.
  pure def hearsMajority(s: Server, now: int): bool = {
    def isRecent(round: int): bool = round > 0 and now < s.rounds[round - 1] + TIMEOUT.get(s.id)
    s.log.configuration().isQuorum(IDS.filter(id => id == s.id or isRecent(s.peers.get(id).round)))
  }

  /// Filters out events for which the implementation would have two correct outcomes. It can
  /// decline to vote or campaign even when the rules allow it, either during an announced pause or
  /// while persisting a vote. Similarly, a leader that hasn't heard from a majority is free to step
  /// down and vote.
  pure def hasOneResult(w: Cluster, id: Id, event: Event): bool = {
    val s = w.servers.get(id)
    val isVoteStored = s.disk.term == s.term and s.disk.votedFor == s.votedFor
    val isInPause = s.promisedUntil > 0 and s.promisedUntil <= w.now and w.now < s.timerAt
    val isLeaseClear = if (s.role == Leader) s.hearsMajority(w.now) else not(isInPause)
    def canReceive(m: Message): bool = match m.body {
      | PreVoteRequest(_) => isLeaseClear and isVoteStored
      | VoteRequest(request) => isLeaseClear or request.isTransfer
      | _ => true
    }
    match event {
      | Receive(m) => canReceive(m)
      | ReceiveCopy(m) => canReceive(m)
      | Timeout => isVoteStored
      | Campaign => isVoteStored
      | _ => true
    }
  }

  pure def usable(w: Cluster, events: Set[(Id, Event)]): Set[(Id, Event)] =
    events.filter(e => w.isPossible(e._1, e._2) and w.hasOneResult(e._1, e._2))

  /// Returns the events that would carry out a cue in the current state.
  pure def eventsOf(w: Cluster, cue: Cue): Set[(Id, Event)] = w.usable(match cue {
    | At(event) => Set(event)
    | Talk(ids) =>
        w.network.filter(m => ids.contains(m.sender) and ids.contains(m.receiver))
          .map(m => (m.receiver, Receive(m)))
          .union(ids.map(id => (id, Persist)))
    | Deliver(link) =>
        w.network.filter(m => (m.sender, m.receiver) == link).map(m => (m.receiver, Receive(m)))
    | Feed(link) => {
        val log = w.servers.get(link._1).log
        val prevIndex = sharedLength(log, w.servers.get(link._2).log)
        Set((link._1, Replicate({ peer: link._2, prevIndex: prevIndex, lastIndex: log.length() })))
      }
    | Expire(ids) => {
        val ticks = ids.fold(0, (most, id) => max(most, w.servers.get(id).timerAt - w.now))
        if (ticks > 0) Set(("a", Wait(ticks))) else Set()
      }
  })

  pure def repeats(cue: Cue): bool = match cue {
    | Talk(_) => true
    | Deliver(_) => true
    | _ => false
  }

  /// Skips any cues at the start of a plan that don't have a possible event.
  pure def upcoming(w: Cluster, plan: List[Cue]): List[Cue] =
    plan.foldl([], (rest, cue) =>
      if (rest != [] or w.eventsOf(cue) != Set()) rest.append(cue) else rest)

  pure def at(id: Id, event: Event): Cue = At((id, event))
  pure def inOrder(ids: Set[Id]): List[Id] = ["a", "b", "c", "d"].select(id => ids.contains(id))
  pure def inTurn(plans: List[List[Cue]]): List[Cue] = plans.foldl([], (x, y) => x.concat(y))

  /// The server campaigns, but its messages only reach the servers in `ids`.
  pure def elect(id: Id, ids: Set[Id]): List[Cue] = [Expire(ids), at(id, Timeout), Talk(ids)]

  /// The leader replicates its log to the servers in `ids`.
  pure def spread(id: Id, ids: Set[Id]): List[Cue] =
    ids.inOrder().foldl([], (cues, peer) => cues.append(Feed((id, peer)))).append(Talk(ids))

  pure def lead(id: Id, ids: Set[Id]): List[Cue] = elect(id, ids).concat(spread(id, ids))

  pure def beat(id: Id, ids: Set[Id]): List[Cue] = [at(id, Heartbeat(0)), Talk(ids)]

  pure def readAt(id: Id, ids: Set[Id]): List[Cue] = [at(id, Read), Talk(ids)]

  pure def act(id: Id, event: Event, ids: Set[Id]): List[Cue] =
    [at(id, event)].concat(spread(id, ids))
}
