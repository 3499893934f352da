// The servers, the network and the clock, and everything that can happen to them.
// A message may arrive late, twice or never.
//
// Not modelled: snapshots, the timeout of a read, leases for reads, clock drift, CheckQuorum, the
// abort of a transfer, the time of automatic readmissions and promotions, initial voters with
// different lists, restarts with other options, corrupted or restored disks, and whether the
// cluster makes progress.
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
    sent: Set[Message],     // by the last event
    readCount: int,         // reads are numbered from 1, across all servers
    confirmed: Set[Confirmed], // by the last event
    now: int,
  }

  /// An event happens at one server.
  type Event =
    | Receive(Message)
    | ReceiveCopy(Message)  // the message stays in the network
    | Timeout               // the election timer fires
    | Campaign              // the application asks for an election
    | Propose(int)
    | Read                  // a linearizable read begins
    | Replicate({ peer: Id, prevIndex: int, lastIndex: int })
    | Heartbeat(int)        // announces a pause of this many ticks
    | Reconfigure(Change)
    | HandOver(Id)
    | Disconnect            // the connection to the leader closes
    | Persist               // the oldest write completes
    | Restart
    | Wipe                  // a restart with an empty disk
    | Permit(bool)          // allows or forbids bootstrapping a cluster
    | Wait(int)             // the clock of all servers advances

  pure val NEW_CLUSTER: Cluster = {
    servers: IDS.mapBy(id => start(id, 1, EMPTY_DISK, true, 0)),
    network: Set(),
    sent: Set(),
    readCount: 0,
    confirmed: Set(),
    now: 0,
  }

  /// Thesis 3.3: a server first adopts a later term. Pre-votes and requests for votes decide that
  /// in their own rules, and the messages of reads change no term.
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
      // An assumption: while a server may bootstrap a cluster, at most one disk is lost.
      | Wipe => w.lostDisks() == 0 or IDS.forall(other => not(w.servers.get(other).mayBootstrap))
      | Permit(mayBootstrap) => not(mayBootstrap) or w.lostDisks() <= 1
      | _ => true
    }
  }

  /// An assumption: a server never repeats the number of a request. The code starts at random.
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

  /// Returns the cluster after an event. The rules that need no event of their own follow at once.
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
