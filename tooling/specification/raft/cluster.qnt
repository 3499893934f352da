// The servers, the network and the clock, and everything that can happen to them.
// A message may arrive late, twice or never.
module cluster {
  import state.* from "./state"
  import quorum.* from "./quorum"
  import additions.* from "./additions"
  import election.* from "./election"
  import replication.* from "./replication"
  import membership.* from "./membership"
  import disk.* from "./disk"

  type Cluster = { servers: Id -> Server, network: Set[Message], now: int }

  /// An event happens at one server.
  type Event =
    | Receive(Message)
    | ReceiveCopy(Message)  // the message stays in the network
    | Timeout
    | Propose(int)
    | Replicate({ peer: Id, prevIndex: int, lastIndex: int })
    | Heartbeat(int)        // announces a pause of this many ticks
    | Reconfigure(Change)
    | HandOver(Id)
    | Disconnect
    | Persist
    | Restart
    | Wipe
    | Permit(bool)
    | Wait(int)             // the clock of all servers advances

  pure val NEW_CLUSTER: Cluster =
    { servers: IDS.mapBy(id => start(id, 1, EMPTY_DISK, true, 0)), network: Set(), now: 0 }

  pure def isResponse(m: Message): bool = match m.body {
    | PreVoteResponse(_) => true
    | VoteResponse(_) => true
    | AppendAccepted(_) => true
    | AppendRejected => true
    | HeartbeatResponse(_) => true
    | _ => false
  }

  pure def receive(s: Server, m: Message, now: int): Server =
    if (m.isResponse() and not(s.log.configuration().counts(m.sender, m.incarnation))) s
    else {
      val t = s.adoptTerm(m.term)
      match m.body {
        | PreVoteRequest(last) => s.onPreVoteRequest(m, last, now)
        | VoteRequest(r) => s.onVoteRequest(m, r.last, r.isTransfer, now)
        | PreVoteResponse(r) => t.onPreVoteResponse(m, r.campaignTerm, r.granted)
        | VoteResponse(granted) => t.onVoteResponse(m, granted)
        | TimeoutNow => t.onTimeoutNow(m)
        | AppendRequest(r) => t.onAppendRequest(m, r.prev, r.entries, r.commitIndex, now)
        | HeartbeatRequest(r) => t.onHeartbeatRequest(m, r.sentAt, r.commitIndex, r.pause, now)
        | AppendAccepted(matchIndex) => t.recordProgress(m, matchIndex, 0)
        | HeartbeatResponse(r) => t.recordProgress(m, 0, r.sentAt + r.promise)
        | AppendRejected => t
      }
    }

  pure def lostDisks(w: Cluster): int =
    IDS.fold(0, (sum, id) => sum + w.servers.get(id).incarnation - 1)

  pure def isPossible(w: Cluster, id: Id, event: Event): bool = {
    val s = w.servers.get(id)
    val takesProposals = s.role == Leader and not(s.hasHandedOver)
    match event {
      | Receive(m) => w.network.contains(m)
      | ReceiveCopy(m) => w.network.contains(m)
      | Timeout => s.mayCampaign() and w.now >= s.timerAt
      | Propose(_) => takesProposals
      | Replicate(r) =>
          s.role == Leader and s.followers().contains(r.peer) and r.lastIndex <= s.log.length()
      | Heartbeat(_) => s.role == Leader
      | Reconfigure(change) => takesProposals and s.mayChange(change)
      | HandOver(target) => s.mayHandOver(target)
      | Persist => s.writes != []
      // An assumption: while a server may form a cluster, at most one disk is lost.
      | Wipe => w.lostDisks() == 0 or IDS.forall(other => not(w.servers.get(other).mayForm))
      | Permit(mayForm) => not(mayForm) or w.lostDisks() <= 1
      | _ => true
    }
  }

  pure def handle(s: Server, event: Event, now: int): Server = match event {
    | Receive(m) => s.receive(m, now)
    | ReceiveCopy(m) => s.receive(m, now)
    | Timeout => s.onElectionTimeout()
    | Propose(command) => s.appendEntry(Command(command))
    | Replicate(r) => s.sendAppend(r.peer, r.prevIndex, r.lastIndex)
    | Heartbeat(pause) => s.sendHeartbeats(pause, now)
    | Reconfigure(change) => s.changeMembers(change)
    | HandOver(target) => s.handOver(target)
    | Disconnect => s.onDisconnect()
    | Persist => s.completeWrite()
    | Restart => start(s.id, s.incarnation, s.disk, s.mayForm, now)
    | Wipe => start(s.id, s.incarnation + 1, EMPTY_DISK, s.mayForm, now)
    | Permit(mayForm) => { ...s, mayForm: mayForm }
    | Wait(_) => s
  }

  pure def after(w: Cluster, id: Id, event: Event): Cluster = {
    val before = w.servers.get(id)
    val s = before.handle(event, w.now)
      .tally().advanceCommit().completeChange().startWrite().holdMessages()
    val network = match event {
      | Receive(m) => w.network.exclude(Set(m))
      | Persist => w.network.union(before.writes.head().waiting)
      // An assumption: a message that was sent to one disk does not reach the next.
      | Wipe => w.network.filter(m => m.receiver != id)
      | _ => w.network
    }
    {
      servers: w.servers.set(id, { ...s, outbox: Set() }),
      network: network.union(s.outbox),
      now: match event { | Wait(ticks) => w.now + ticks | _ => w.now },
    }
  }
}
