package server

import (
	"reflect"
	"strings"
	"sync"
)

// A leadership is a term in which this node has called as the leader. Votes includes its own.
type leadership struct {
	Term  int64 `json:"term"`
	Votes int   `json:"votes"`
	Nodes int   `json:"nodes"`
}

// A voteCounter counts the votes that this node has received. So a leader without a majority shows
// at once, and not only if a rival wins the same term. It may count too many, such as pre-votes
// that share a method with votes, but never too few.
type voteCounter struct {
	me, nodes int

	mu sync.Mutex
	// The peers that have granted a request, by the term of their vote.
	voters map[int64]map[int]bool
	// The term of this process's first request, or 0. An earlier process may have won that term.
	firstTerm int64
	// Votes may travel in messages that the counter does not understand.
	isInDoubt bool
	// The first leadership without a majority, or else the latest.
	shown *leadership
}

func newVoteCounter(me, nodes int) *voteCounter {
	return &voteCounter{me: me, nodes: nodes, voters: map[int64]map[int]bool{}}
}

func (c *voteCounter) Calls(to int, method string, args, reply reflect.Value) (onReply func()) {
	args, reply = dereferenced(args), dereferenced(reply)
	purpose, term := purposeOf(method), termIn(args)
	c.mu.Lock()
	defer c.mu.Unlock()
	switch {
	case purpose == leading:
		c.leads(term)
	case purpose == electing && term != unknownTerm && fieldNamed(reply, "VoteGranted").Kind() == reflect.Bool:
		if c.firstTerm == 0 {
			c.firstTerm = term
		}
		return func() { c.receivesVote(to, term, reply) }
	case purpose != preparing:
		c.isInDoubt = true
	}
	return nil
}

func (c *voteCounter) IsCalled(method string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.isInDoubt = c.isInDoubt || purposeOf(method) == unknownPurpose
}

func (c *voteCounter) receivesVote(from int, requested int64, reply reflect.Value) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !fieldNamed(reply, "VoteGranted").Bool() || from == c.me {
		return
	}
	c.add(from, requested)
	// A voter may answer a late request with its vote in a later term.
	if replied := termIn(reply); replied > requested {
		c.add(from, replied)
	}
}

func (c *voteCounter) add(from int, term int64) {
	if c.voters[term] == nil {
		c.voters[term] = map[int]bool{}
	}
	c.voters[term][from] = true
}

func (c *voteCounter) leads(term int64) {
	isCounted := !c.isInDoubt && c.firstTerm > 0 && term > c.firstTerm && term != unknownTerm
	if isCounted && (c.shown == nil || 2*c.shown.Votes > c.nodes) {
		c.shown = &leadership{term, 1 + len(c.voters[term]), c.nodes}
	}
}

func (c *voteCounter) led() *leadership {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.shown
}

// dereferenced follows any number of pointers, as gob does.
func dereferenced(value reflect.Value) reflect.Value {
	for value.Kind() == reflect.Pointer {
		value = value.Elem()
	}
	return value
}

// A purpose is what a remote method is for.
type purpose int

const (
	unknownPurpose purpose = iota
	// It precedes an election, and carries no vote.
	preparing
	electing
	// Only a leader calls it.
	leading
)

// purposeOf knows the names in the Raft paper and thesis, and variants such as HandleAppendEntries.
func purposeOf(method string) purpose {
	name := strings.ToLower(method)
	for _, filler := range []string{"_", "request", "rpc", "handler", "handle"} {
		name = strings.ReplaceAll(name, filler, "")
	}
	switch name {
	case "prevote", "timeoutnow":
		return preparing
	case "vote":
		return electing
	case "appendentries", "appendentry", "installsnapshot":
		return leading
	}
	return unknownPurpose
}
