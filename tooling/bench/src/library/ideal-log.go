// A log store that does the minimum needed to put each batch on disk. Comparing against it
// separates the cost of hashicorp/raft from the cost of BoltDB, which fsyncs twice per batch.
package main

import (
	"encoding/binary"
	"os"
	"syscall"

	"github.com/hashicorp/raft"
)

const ringBytes = 32 << 20

// IdealLog serves entries from memory, and writes each batch to a preallocated file with a single
// synchronous write. It isn't a usable store: it has no checksums, overwrites old entries and can't
// recover after a restart.
type IdealLog struct {
	*raft.InmemStore
	file   *os.File
	offset int64
	batch  []byte
}

func newIdealLog(path string) *IdealLog {
	file, err := os.OpenFile(path, os.O_CREATE|os.O_WRONLY|syscall.O_DSYNC, 0o600)
	check(err)
	// Fill the file now, so that later writes don't have to sync its metadata as well.
	zeros := make([]byte, 1<<20)
	for range ringBytes / len(zeros) {
		_, err = file.Write(zeros)
		check(err)
	}
	return &IdealLog{InmemStore: raft.NewInmemStore(), file: file}
}

func (l *IdealLog) StoreLog(entry *raft.Log) error {
	return l.StoreLogs([]*raft.Log{entry})
}

func (l *IdealLog) StoreLogs(entries []*raft.Log) error {
	l.batch = l.batch[:0]
	for _, entry := range entries {
		l.batch = binary.BigEndian.AppendUint64(l.batch, entry.Index)
		l.batch = binary.BigEndian.AppendUint64(l.batch, entry.Term)
		l.batch = append(l.batch, entry.Data...)
	}
	if l.offset+int64(len(l.batch)) > ringBytes {
		l.offset = 0
	}
	// `--delays` can't see an O_DSYNC write from Go. Syncing an invalid descriptor goes through the
	// delay without touching the disk, which is what write-through.c does for Quorate.
	_ = syscall.Fsync(-1)
	if _, err := l.file.WriteAt(l.batch, l.offset); err != nil {
		return err
	}
	l.offset += int64(len(l.batch))
	return l.InmemStore.StoreLogs(entries)
}
