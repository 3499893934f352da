// The top-level state machine that Quint runs. `initStories` and `stepStories` play every story in
// sequence. `init` and `step` pick a story at random, disrupt it with unplanned events, and then
// continue with random plans.
module runs {
  import state.* from "./state"
  import quorum.* from "./quorum"
  import additions.* from "./additions"
  import membership.* from "./membership"
  import cluster.* from "./cluster"
  import properties.* from "./properties"
  import plans.* from "./plans"
  import stories.* from "./stories"
  import goals.* from "./goals"

  var story: int
  var plan: List[Cue]
  /// Describes the last step, so that it can be replayed against the implementation.
  var report: { event: (Id, Event), goals: Set[str] }

  action begin(index: int): bool = all {
    world' = NEW_CLUSTER,
    history' = NO_HISTORY,
    story' = index,
    plan' = STORIES[index]._2,
    report' = { event: ("a", Wait(0)), goals: Set() },
  }

  action happen(id: Id, event: Event, rest: List[Cue]): bool = {
    val w = world.after(id, event)
    val was = world.servers.get(id)
    val s = w.servers.get(id)
    all {
      world' = w,
      history' = history.record(was, event, s),
      story' = story,
      plan' = w.upcoming(rest),
      report' = { event: (id, event), goals: goalsOf(w, was, event, s) },
    }
  }

  action perform(cues: List[Cue]): bool = {
    nondet e = world.eventsOf(cues.head()).oneOf()
    happen(e._1, e._2, if (cues.head().repeats()) cues else cues.tail())
  }

  action initStory(name: str): bool = {
    nondet index = STORIES.indices().filter(i => STORIES[i]._1 == name).oneOf()
    begin(index)
  }

  action initStories = begin(0)

  action stepStories =
    if (plan != []) perform(plan) else all { story + 1 < STORIES.length(), begin(story + 1) }

  pure def randomPlans(w: Cluster, leader: Id, id: Id, ids: Set[Id]): List[List[Cue]] = {
    val group = ids.union(Set(leader))
    val voters = w.servers.get(leader).log.configuration().voters
    val last = w.servers.get(leader).log.length()
    val disk = { id: id, incarnation: w.servers.get(id).incarnation }
    [
      elect(id, ids.union(Set(id))),
      lead(id, ids.union(Set(id))),
      lead(id, IDS),
      spread(leader, group),
      [at(leader, part(id, max(0, last - ids.size()), max(0, last - 1))), Talk(group)],
      act(leader, Propose(w.now), group),
      beat(leader, group),
      [at(leader, Heartbeat(2)), Talk(group), at(id, Disconnect)],
      act(leader, Reconfigure(AddLearner(id)), IDS).concat(beat(leader, IDS)),
      act(leader, setVoters(ids), group),
      act(leader, setVoters(voters.union(Set(id))), group),
      act(leader, Reconfigure(Readmit(disk)), group),
      [at(leader, HandOver(id)), Talk(group)],
      readAt(id, Set(id, leader)),
      beat(leader, group).concat(readAt(id, group)),
      [at(id, Wipe)],
      IDS.inOrder().foldl([], (cues, other) => cues.append(at(other, Permit(ids.size() == 4)))),
      [Talk(ids)],
    ]
  }

  pure def accidents(w: Cluster, id: Id): Set[(Id, Event)] = {
    val copies = w.network.filter(m => m.receiver == id).map(m => ReceiveCopy(m))
    val others =
      Set(Restart, Campaign, Wait(1), Disconnect, Propose(w.now), Read, Heartbeat(0), Persist)
    w.usable(copies.union(others).map(event => (id, event)))
  }

  action init = {
    nondet index = STORIES.indices().oneOf()
    begin(index)
  }

  action step = {
    nondet dice = 1.to(12).oneOf()
    nondet id = IDS.oneOf()
    // Don't disrupt the first election, or most stories would never form a cluster.
    if (dice == 1 and history.leaders != Set()) {
      nondet e = world.accidents(id).oneOf()
      happen(e._1, e._2, plan)
    } else if (plan != []) perform(plan)
    else {
      val leaders = IDS.filter(other => world.servers.get(other).role == Leader)
      nondet leader = (if (leaders == Set()) Set(id) else leaders).oneOf()
      nondet ids = IDS.powerset().filter(subset => subset.size() >= 2).oneOf()
      val choices = world.randomPlans(leader, id, ids)
      nondet choice = choices.indices().oneOf()
      val cues = world.upcoming(choices[choice])
      perform(if (cues == []) [at(leader, Wait(1))] else cues)
    }
  }
}
