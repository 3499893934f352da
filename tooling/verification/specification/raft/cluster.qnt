// Models the servers, the network and the clock, and every event that can affect them. Messages can
// be delayed, duplicated or lost.
//
// The following aren't modelled: snapshots, read timeouts, read leases, clock drift, CheckQuorum,
// aborted transfers, the timing of automatic readmission and promotion, mismatched lists of initial
// voters, restarts with different options, corrupted or restored disks, and liveness.
module cluster {
  import state.* from "./state"
  import quorum.* from "./quorum"
  import additions.* from "./additions"
  import election.* from "./election"
  import replication.* from "./replication"
  import membership.* from "./membership"
  import reads.* from "./reads"
  import disk.* from "./disk"

  type Cluster = {
    servers: Id -> Server,
    network: Set[Message],
    sent: Set[Message],     // messages sent by the last event
    readCount: int,         // reads are numbered from 1 across the whole cluster
    confirmed: Set[Confirmed], // reads confirmed by the last event
    now: int,
  }

  /// Each event happens on a single server.
  type Event =
    | Receive(Message)
    | ReceiveCopy(Message)  // delivers a message but leaves it in the network
    | Timeout               // the election timer fires
    | Campaign              // the application requests an election
    | Propose(int)
    | Read                  // starts a linearizable read
    | Replicate({ peer: Id, prevIndex: int, lastIndex: int })
    | Heartbeat(int)        // announces a pause of this many ticks
    | Reconfigure(Change)
    | HandOver(Id)
    | Disconnect            // the connection to the leader closes
    | Persist               // the oldest pending write completes
    | Restart
    | Wipe                  // restarts with an empty disk
    | Permit(bool)          // enables or disables bootstrapping
    | Wait(int)             // advances every server's clock

  pure val NEW_CLUSTER: Cluster = {
    servers: IDS.mapBy(id => start(id, 1, EMPTY_DISK, true, 0)),
    network: Set(),
    sent: Set(),
    readCount: 0,
    confirmed: Set(),
    now: 0,
  }

  /// A server adopts a higher term before handling a message (thesis 3.3). The exceptions are
  /// pre-vote messages and vote requests, which have their own rules, and read messages, which
  /// never change the term.
  pure def receive(s: Server, m: Message, now: int): Server = {
    val t = s.adoptTerm(m.term)
    match m.body {
      | PreVoteRequest(last) => s.onPreVoteRequest(m, last, now)
      | PreVoteResponse(r) => s.onPreVoteResponse(m, r.campaignTerm, r.granted)
      | VoteRequest(r) => s.onVoteRequest(m, r.last, r.isTransfer, now)
      | VoteResponse(r) => t.onVoteResponse(m, r.granted, r.candidateDisk)
      | TimeoutNow => t.onTimeoutNow(m)
      | AppendRequest(r) => t.onAppendRequest(m, r.prev, r.entries, r.commitIndex, now)
      | AppendAccepted(matchIndex) => t.onAppendAccepted(m, matchIndex)
      | AppendRejected(_) => t
      | HeartbeatRequest(r) => t.onHeartbeatRequest(m, r.round, r.commitIndex, r.pause, now)
          .afterHeartbeatRequest(m, now)
      | HeartbeatResponse(round) => t.onHeartbeatResponse(m, round).afterHeartbeatResponse(m, round)
      | ReadRequest(request) => s.onReadRequest(m, request)
      | ReadResponse(r) => s.onReadResponse(m, r.request, r.index)
    }
  }

  pure def lostDisks(w: Cluster): int =
    IDS.fold(0, (sum, id) => sum + w.servers.get(id).incarnation - 1)

  pure def isPossible(w: Cluster, id: Id, event: Event): bool = {
    val s = w.servers.get(id)
    match event {
      | Receive(m) => w.network.contains(m)
      | ReceiveCopy(m) => w.network.contains(m)
      | Timeout => w.now >= s.timerAt
      | Propose(_) => s.role == Leader
      | Replicate(r) =>
          s.role == Leader and s.followers().contains(r.peer) and r.lastIndex <= s.log.length()
      | Heartbeat(_) => s.role == Leader
      | Reconfigure(change) => s.role == Leader and s.isValid(change)
      | HandOver(target) => s.mayHandOver(target)
      | Disconnect => s.role == Follower
      | Persist => s.writes != []
      // We assume that at most one disk is lost while any server is still allowed to bootstrap.
      | Wipe => w.lostDisks() == 0 or IDS.forall(other => not(w.servers.get(other).mayBootstrap))
      | Permit(mayBootstrap) => not(mayBootstrap) or w.lostDisks() <= 1
      | _ => true
    }
  }

  /// We assume that request numbers are never reused after a restart. The implementation starts
  /// from a random number instead.
  pure def restart(s: Server, incarnation: int, stored: Stored, now: int): Server =
    { ...start(s.id, incarnation, stored, s.mayBootstrap, now), lastRequest: s.lastRequest }

  pure def handle(s: Server, event: Event, nextRead: int, now: int): Server = match event {
    | Receive(m) => s.receive(m, now)
    | ReceiveCopy(m) => s.receive(m, now)
    | Timeout => s.campaign()
    | Campaign => if (s.hearsLeader(now)) s else s.campaign()
    | Propose(command) => if (s.hasHandedOver) s else s.appendEntry(Command(command))
    | Replicate(r) => s.sendAppend(r.peer, r.prevIndex, r.lastIndex)
    | Heartbeat(pause) => s.startRound(pause, now)
    | Read => s.beginRead(nextRead)
    | Reconfigure(change) => s.changeMembers(change)
    | HandOver(target) => s.handOver(target)
    | Disconnect => s.onDisconnect()
    | Persist => s.completeWrite()
    | Restart => s.restart(s.incarnation, s.disk, now)
    | Wipe => s.restart(s.incarnation + 1, EMPTY_DISK, now)
    | Permit(mayBootstrap) => s.permit(mayBootstrap)
    | Wait(_) => s
  }

  /// Returns the cluster state after an event, including the effects of any rules that run
  /// automatically after every event.
  pure def after(w: Cluster, id: Id, event: Event): Cluster = {
    val before = w.servers.get(id)
    val s = before.handle(event, w.readCount + 1, w.now)
      .tally(w.now).advanceCommit().completeChange().advanceCommit().serveReads(w.now)
      .startWrite().holdMessages()
    val sent = if (event == Persist) s.outbox.union(before.writes.head().waiting) else s.outbox
    val network = match event { | Receive(m) => w.network.exclude(Set(m)) | _ => w.network }
    val elapsed =
      match event { | Wait(ticks) => ticks | _ => if (before.waitsForLeases(s)) 1 else 0 }
    {
      servers: w.servers.set(id, { ...s, outbox: Set(), confirmed: Set() }),
      network: network.union(sent),
      sent: sent,
      readCount: if (event == Read) w.readCount + 1 else w.readCount,
      confirmed: s.confirmed,
      now: w.now + elapsed,
    }
  }
}
