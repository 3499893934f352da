// A key-value store node built on hashicorp/raft and tuned for speed. It supports the same actions
// as member.ts and generates its own load in the same way.
//
// Usage: `member SETTINGS_AS_JSON`
package main

import (
	"encoding/binary"
	"encoding/gob"
	"encoding/json"
	"errors"
	"io"
	"log"
	"maps"
	"net/http"
	"net/rpc"
	"os"
	"runtime/debug"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb"
)

type Settings struct {
	ID                raft.ServerID
	Members           map[raft.ServerID]string
	ControlAddresses  map[raft.ServerID]string
	CachedEntries     int
	ElectionTimeoutMs int
	HasIdealLog       bool
}

type Plan struct {
	Operation                              string
	InFlight, CommandBytes, Keys, MaxCalls int64
	ForMs                                  float64
}

var (
	settings Settings
	store    = &Store{values: map[uint32][]byte{}}
	node     *raft.Raft
)

func main() {
	check(json.Unmarshal([]byte(os.Args[1]), &settings))
	debug.SetGCPercent(400)
	startNode()
	check(rpc.Register(Leader{}))
	rpc.HandleHTTP()
	http.HandleFunc("/status", serveStatus)
	http.HandleFunc("/load", serveLoad)
	check(http.ListenAndServe(settings.ControlAddresses[settings.ID], nil))
}

func startNode() {
	config := raft.DefaultConfig()
	config.LocalID = settings.ID
	config.LogLevel = "error"
	// Allow larger batches, because the defaults limit each fsync to 64 commands.
	config.MaxAppendEntries = 1024
	config.BatchApplyCh = true
	config.ElectionTimeout = time.Duration(settings.ElectionTimeoutMs) * time.Millisecond
	config.HeartbeatTimeout = config.ElectionTimeout
	config.LeaderLeaseTimeout = config.ElectionTimeout

	disk, err := raftboltdb.NewBoltStore(string(settings.ID) + ".db")
	check(err)
	logs, snapshots := openStores(config, disk)
	address := settings.Members[settings.ID]
	transport, err := raft.NewTCPTransport(address, nil, 3, 10*time.Second, os.Stderr)
	check(err)

	var voters raft.Configuration
	for _, id := range slices.Sorted(maps.Keys(settings.Members)) {
		voter := raft.Server{ID: id, Address: raft.ServerAddress(settings.Members[id])}
		voters.Servers = append(voters.Servers, voter)
	}
	check(raft.BootstrapCluster(config, logs, disk, snapshots, transport, voters))
	node, err = raft.NewRaft(config, store, logs, disk, snapshots, transport)
	check(err)
}

// openStores opens the log and the snapshot store, and sets the snapshot options to suit them.
func openStores(config *raft.Config, disk raft.LogStore) (raft.LogStore, raft.SnapshotStore) {
	if !settings.HasIdealLog {
		config.SnapshotInterval = 24 * time.Hour
		cache, err := raft.NewLogCache(settings.CachedEntries, disk)
		check(err)
		return cache, raft.NewDiscardSnapshotStore()
	}
	// The ideal log keeps its entries in memory, which would run out without snapshots.
	config.SnapshotInterval = 500 * time.Millisecond
	config.SnapshotThreshold = uint64(4 * settings.CachedEntries)
	config.TrailingLogs = uint64(2 * settings.CachedEntries)
	snapshots, err := raft.NewFileSnapshotStore(string(settings.ID), 1, io.Discard)
	check(err)
	return newIdealLog(string(settings.ID) + ".log"), snapshots
}

func serveStatus(response http.ResponseWriter, _ *http.Request) {
	json.NewEncoder(response).Encode(map[string]any{
		"isLeader":    node.State() == raft.Leader,
		"term":        json.Number(node.Stats()["term"]),
		"lastApplied": node.AppliedIndex(),
	})
}

func serveLoad(response http.ResponseWriter, request *http.Request) {
	var plan Plan
	check(json.NewDecoder(request.Body).Decode(&plan))
	var leader *rpc.Client
	if plan.Operation == "forward" {
		leader = dialLeader()
		defer leader.Close()
	}

	start := time.Now()
	elapsedMs := func() float64 { return 1000 * time.Since(start).Seconds() }
	var calls, failed atomic.Int64
	var callers sync.WaitGroup
	runCaller := func() {
		defer callers.Done()
		for calls.Load() < plan.MaxCalls && elapsedMs() < plan.ForMs {
			key := uint32(calls.Add(1) % plan.Keys)
			if _, err := call(plan, key, leader); err != nil {
				failed.Add(1)
				time.Sleep(20 * time.Millisecond)
			}
		}
	}
	for range plan.InFlight {
		callers.Add(1)
		go runCaller()
	}
	callers.Wait()
	json.NewEncoder(response).Encode(map[string]any{
		"succeeded": calls.Load() - failed.Load(),
		"failed":    failed.Load(),
		"elapsedMs": elapsedMs(),
	})
}

func call(plan Plan, key uint32, leader *rpc.Client) (result any, err error) {
	if plan.Operation == "read" {
		err = node.VerifyLeader().Error()
		return store.get(key), err
	}
	command := make([]byte, plan.CommandBytes)
	binary.BigEndian.PutUint32(command, key)
	var size int
	if plan.Operation == "forward" {
		err = leader.Call("Leader.Propose", command, &size)
	} else {
		err = Leader{}.Propose(command, &size)
	}
	return size, err
}

// Leader accepts proposals from followers over net/rpc, because hashicorp/raft doesn't forward
// them itself.
type Leader struct{}

func (Leader) Propose(command []byte, size *int) error {
	proposal := node.Apply(command, 0)
	if err := proposal.Error(); err != nil {
		return err
	}
	*size = proposal.Response().(int)
	return nil
}

func dialLeader() *rpc.Client {
	_, id := node.LeaderWithID()
	client, err := rpc.DialHTTP("tcp", settings.ControlAddresses[id])
	check(err)
	return client
}

// Store saves each command using its first four bytes as the key.
type Store struct {
	lock   sync.RWMutex
	values map[uint32][]byte
}

func (s *Store) ApplyBatch(entries []*raft.Log) []any {
	s.lock.Lock()
	defer s.lock.Unlock()
	sizes := make([]any, len(entries))
	for at, entry := range entries {
		if entry.Type == raft.LogCommand {
			s.values[binary.BigEndian.Uint32(entry.Data)] = entry.Data
		}
		sizes[at] = len(s.values)
	}
	return sizes
}

func (s *Store) get(key uint32) []byte {
	s.lock.RLock()
	defer s.lock.RUnlock()
	return s.values[key]
}

// The raft.FSM interface requires this method, but this node always applies entries in batches.
func (*Store) Apply(*raft.Log) any { return errors.ErrUnsupported }

func (s *Store) Snapshot() (raft.FSMSnapshot, error) {
	s.lock.RLock()
	defer s.lock.RUnlock()
	return Snapshot(maps.Clone(s.values)), nil
}

func (s *Store) Restore(source io.ReadCloser) error {
	s.lock.Lock()
	defer s.lock.Unlock()
	clear(s.values)
	return gob.NewDecoder(source).Decode(&s.values)
}

type Snapshot map[uint32][]byte

func (values Snapshot) Persist(sink raft.SnapshotSink) error {
	return gob.NewEncoder(sink).Encode(values)
}

func (Snapshot) Release() {}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
