// A counter with a slot for each node. A goroutine for each peer pushes the slots when they change, until they arrive.
package main

import (
	"flag"
	"net/http"
	"sync"
	"time"
)

type counter struct {
	mu    sync.Mutex
	own   int
	slots []int
	wakes []chan struct{}
}

func (c *counter) snapshot() []int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return append([]int{}, c.slots...)
}

func (c *counter) add(amount int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.slots[c.own] += amount
}

func (c *counter) merge(slots []int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for node, count := range slots {
		if count > c.slots[node] {
			c.slots[node] = count
		}
	}
}

// signal wakes the goroutine that waits on a channel of capacity 1, now or when it next waits.
func signal(wake chan struct{}) {
	select {
	case wake <- struct{}{}:
	default:
	}
}

func (c *counter) value(*http.Request, struct{}) (int, any) {
	sum := 0
	for _, count := range c.snapshot() {
		sum += count
	}
	return 200, object{"value": sum}
}

func (c *counter) increment(_ *http.Request, body struct{ Amount int }) (int, any) {
	if body.Amount == 0 {
		body.Amount = 1
	}
	c.add(body.Amount)
	for _, wake := range c.wakes {
		signal(wake)
	}
	return 200, object{"status": "success"}
}

func (c *counter) sync(_ *http.Request, slots []int) (int, any) {
	c.merge(slots)
	return 200, object{}
}

func (c *counter) pushTo(peer string, wake chan struct{}) {
	for range wake {
		for !post(peer+"/sync", c.snapshot(), &object{}, time.Second) {
			time.Sleep(time.Second)
		}
	}
}

func main() {
	id := flag.Int("id", 0, "")
	port := flag.String("port", "", "")
	nodes := flag.Int("num-nodes", 3, "")
	peers := flag.String("peers", "", "")
	flag.Parse()
	c := &counter{own: *id, slots: make([]int, *nodes)}
	for _, peer := range urls("http://127.0.0.1:", *peers) {
		wake := make(chan struct{}, 1)
		c.wakes = append(c.wakes, wake)
		go c.pushTo(peer, wake)
	}
	route("/value", c.value)
	route("/increment", c.increment)
	route("/sync", c.sync)
	serve(*port)
}
