package server

import "sync/atomic"

// In entries, by node. With equal intervals, a follower that has passed a late snapshot always has
// the same one, which hides a comparison with the wrong index.
var snapshotIntervals = [...]int{3, courseSnapshotInterval, 7, 2, 11}

// extras are what the server does beyond the course's tester.
type extras struct {
	snapshotInterval int
	counter          *voteCounter
	// The first that moved the service backwards, or else the latest.
	restored atomic.Pointer[restoration]
}

// A restoration is a snapshot from applyCh, with the last index that had been applied before.
type restoration struct {
	Index int `json:"index"`
	After int `json:"after"`
}

// bothWatchers is a transport.Observer and a transport.CallWatcher.
type bothWatchers struct {
	*voteWatcher
	*voteCounter
}

func newExtras(me, nodes int) *extras {
	return &extras{
		snapshotInterval: snapshotIntervals[me%len(snapshotIntervals)],
		counter:          newVoteCounter(me, nodes),
	}
}

func (e *extras) restores(index, after int) {
	if shown := e.restored.Load(); shown == nil || shown.Index >= shown.After {
		e.restored.Store(&restoration{index, after})
	}
}
