// Blind random events almost never elect a leader, so runs follow plans.
// A plan only chooses among the events that cluster.qnt allows, and skips the others.
module plans {
  import state.* from "./state"
  import membership.* from "./membership"
  import cluster.* from "./cluster"

  type Cue =
    | At((Id, Event))
    | Talk(Set[Id])     // these servers write and exchange messages until nothing is left
    | Deliver((Id, Id)) // all messages from the first server reach the second
    | Feed((Id, Id))    // the first server sends the entries that the second lacks
    | Expire(Id)        // time passes until the timer of this server may fire

  pure def sharedLength(x: List[Entry], y: List[Entry]): int =
    range(1, x.length() + 1).select(index => y.holds(x.idAt(index))).length()

  /// The events that carry out a cue.
  pure def eventsOf(w: Cluster, cue: Cue): Set[(Id, Event)] = match cue {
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
    | Expire(id) => {
        val ticks = w.servers.get(id).timerAt - w.now
        if (ticks > 0) Set((id, Wait(ticks))) else Set()
      }
  }

  pure def repeats(cue: Cue): bool = match cue {
    | Talk(_) => true
    | Deliver(_) => true
    | _ => false
  }

  /// Drops the first cues of a plan while they have no possible event.
  pure def upcoming(w: Cluster, plan: List[Cue]): List[Cue] =
    plan.foldl([], (rest, cue) =>
      if (rest != [] or w.eventsOf(cue).exists(e => w.isPossible(e._1, e._2))) rest.append(cue)
      else rest)

  pure def inOrder(ids: Set[Id]): List[Id] = ["a", "b", "c", "d"].select(id => ids.contains(id))
  pure def inTurn(plans: List[List[Cue]]): List[Cue] = plans.foldl([], (x, y) => x.concat(y))

  pure def elect(id: Id, ids: Set[Id]): List[Cue] =
    ids.inOrder().foldl([], (cues, voter) => cues.append(Expire(voter)))
      .concat([At((id, Timeout)), Talk(ids)])

  pure def spread(id: Id, ids: Set[Id]): List[Cue] =
    ids.inOrder().foldl([], (cues, peer) => cues.append(Feed((id, peer)))).append(Talk(ids))

  pure def lead(id: Id, ids: Set[Id]): List[Cue] = elect(id, ids).concat(spread(id, ids))
  pure def beat(id: Id, ids: Set[Id]): List[Cue] = [At((id, Heartbeat(0))), Talk(ids)]
  pure def act(id: Id, event: Event, ids: Set[Id]): List[Cue] =
    [At((id, event))].concat(spread(id, ids))
}
