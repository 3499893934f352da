// The state machine that Quint runs: plans, mixed with random events.
module runs {
  import state.* from "./state"
  import quorum.* from "./quorum"
  import membership.* from "./membership"
  import cluster.* from "./cluster"
  import properties.* from "./properties"
  import plans.* from "./plans"

  var world: Cluster
  var history: History
  var last: (Id, Event)
  var plan: List[Cue]
  var violated: Set[str]

  val safe = violated == Set()

  action init = all {
    world' = NEW_CLUSTER,
    history' = NO_HISTORY,
    last' = ("a", Wait(0)),
    plan' = lead("a", FOUNDERS),
    violated' = Set(),
  }

  action happen(id: Id, event: Event, rest: List[Cue]): bool = {
    val w = world.after(id, event)
    val s = w.servers.get(id)
    val facts = history.record(world.servers.get(id), s)
    all {
      world' = w,
      history' = facts,
      last' = (id, event),
      plan' = w.upcoming(rest),
      violated' = violations(w, facts, s),
    }
  }

  action follows(cues: List[Cue]): bool = {
    val rest = if (cues.head().repeats()) cues else cues.tail()
    nondet e = world.eventsOf(cues.head()).filter(x => world.isPossible(x._1, x._2)).oneOf()
    happen(e._1, e._2, rest)
  }

  pure def randomPlans(w: Cluster, leader: Id, id: Id, ids: Set[Id]): List[List[Cue]] = {
    val both = ids.union(Set(leader))
    val voters = w.servers.get(leader).log.configuration().voters
    val disk = { id: id, incarnation: w.servers.get(id).incarnation }
    [
      elect(id, ids.union(Set(id))),
      lead(id, ids.union(Set(id))),
      lead(id, IDS),
      spread(leader, both),
      act(leader, Propose(w.now), both),
      beat(leader, both),
      [At((leader, Heartbeat(2))), Talk(both), At((id, Disconnect)), At((id, Wait(1)))],
      act(leader, Reconfigure(AddLearner(id)), IDS),
      act(leader, Reconfigure(SetVoters(ids)), both),
      act(leader, Reconfigure(SetVoters(voters.union(Set(id)))), both),
      act(leader, Reconfigure(Readmit(disk)), both),
      [At((leader, HandOver(id))), Talk(both)],
      [At((id, Wipe))],
      [At((id, Restart))],
      [Talk(ids)],
    ]
  }

  pure def accidents(w: Cluster, id: Id): Set[(Id, Event)] =
    Set(Restart, Timeout, Wait(1), Disconnect, Propose(w.now), Heartbeat(0), Persist)
      .map(event => (id, event))
      .union(w.network.filter(m => m.receiver == id).map(m => (id, ReceiveCopy(m))))
      .filter(e => w.isPossible(e._1, e._2))

  action step = {
    nondet dice = 1.to(10).oneOf()
    nondet id = IDS.oneOf()
    if (dice == 1) {
      nondet e = world.accidents(id).oneOf()
      happen(e._1, e._2, plan)
    } else if (plan != []) follows(plan)
    else {
      val leaders = IDS.filter(x => world.servers.get(x).role == Leader)
      nondet leader = (if (leaders == Set()) Set(id) else leaders).oneOf()
      nondet ids = IDS.powerset().filter(x => x.size() >= 2).oneOf()
      val choices = world.randomPlans(leader, id, ids)
      nondet choice = choices.indices().oneOf()
      follows(world.upcoming(choices[choice].append(At((id, Wait(1))))))
    }
  }
}
