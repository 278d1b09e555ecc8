package server

import (
	"fmt"
	"reflect"
	"testing"
)

func TestMajority(t *testing.T) {
	type request struct {
		Term  int
		IsPre bool
	}
	type reply struct{ VoteGranted bool }
	type datedReply struct {
		Term        int
		VoteGranted bool
	}
	type step = func(*voteCounter)
	calls := func(to int, method string, args, reply any) step {
		return func(c *voteCounter) {
			if onReply := c.Calls(to, method, reflect.ValueOf(args), reflect.ValueOf(reply)); onReply != nil {
				onReply()
			}
		}
	}
	yes, no, inTerm2 := reply{true}, reply{false}, request{Term: 2}
	pointer := &yes
	wins := func(term int) step { return calls(1, "RequestVote", request{Term: term}, yes) }
	leads := func(term int) step { return calls(1, "AppendEntries", request{Term: term}, no) }
	receives := func(method string) step { return func(c *voteCounter) { c.IsCalled(method) } }
	const elected, unelected, unjudged = "&{2 2 3}", "&{2 1 3}", "<nil>"

	for name, test := range map[string]struct {
		steps []step
		want  string
	}{
		"a majority":              {[]step{wins(2), leads(2)}, elected},
		"a repeated vote":         {[]step{wins(2), wins(2), leads(2)}, elected},
		"a late goroutine":        {[]step{wins(2), wins(3), leads(2)}, elected},
		"a pre-vote as a flag":    {[]step{calls(2, "RequestVote", request{2, true}, no), wins(2), leads(2)}, elected},
		"a transfer":              {[]step{receives("TimeoutNow"), wins(2), leads(2)}, elected},
		"a longer name":           {[]step{calls(1, "HandleRequestVote", inTerm2, yes), leads(2)}, elected},
		"a pointer to a pointer":  {[]step{calls(1, "RequestVote", inTerm2, &pointer), leads(2)}, elected},
		"a vote in a later term":  {[]step{calls(1, "RequestVote", request{Term: 1}, datedReply{2, true}), leads(2)}, elected},
		"an earlier term's vote":  {[]step{leads(2)}, unelected},
		"a refusal":               {[]step{calls(1, "RequestVote", inTerm2, no), leads(2)}, unelected},
		"its own vote twice":      {[]step{calls(0, "RequestVote", inTerm2, yes), leads(2)}, unelected},
		"only a pre-vote":         {[]step{calls(1, "RequestPreVote", inTerm2, yes), leads(2)}, unelected},
		"a later, proper victory": {[]step{leads(2), wins(3), leads(3)}, unelected},
		"a restored role":         {[]step{leads(1)}, unjudged},
		"a renamed grant":         {[]step{calls(1, "RequestVote", inTerm2, struct{ OK bool }{}), leads(2)}, unjudged},
		"a renamed term":          {[]step{calls(1, "RequestVote", struct{ Epoch int }{2}, yes), leads(2)}, unjudged},
		"entries without a term":  {[]step{calls(1, "AppendEntries", struct{ Epoch int }{2}, no)}, unjudged},
		"another method":          {[]step{calls(1, "Elect", inTerm2, yes), leads(2)}, unjudged},
		"votes that are calls":    {[]step{receives("VoteResponse"), leads(2)}, unjudged},
	} {
		c := newVoteCounter(0, 3)
		wins(1)(c)
		for _, step := range test.steps {
			step(c)
		}
		if got := fmt.Sprint(c.led()); got != test.want {
			t.Errorf("%s: got %s, want %s", name, got, test.want)
		}
	}
}
