package main

import (
	"fmt"
	"slices"
	"sync"
	"syscall"
	"time"
)

type latencies struct{ p99, longest, errors float64 }

// paced starts operations at a fixed rate while `during` runs, through one client that knows all members. They do not
// wait for each other, so a stall counts for every request that it delays.
func (c *cluster) paced(perSecond int, op operation, during func()) latencies {
	client := c.clientOfAll()
	defer client.Close()
	must(op(client, 0, 1))

	var all []float64
	var errors float64
	var lock sync.Mutex
	var wg sync.WaitGroup
	done := make(chan struct{})
	go func() { during(); close(done) }()
	for due := time.Now(); ; due = due.Add(time.Second / time.Duration(perSecond)) {
		select {
		case <-done:
			wg.Wait()
			slices.Sort(all)
			return latencies{all[len(all)*99/100], all[len(all)-1], errors}
		case <-time.After(time.Until(due)):
		}
		wg.Go(func() {
			begin := time.Now()
			err := op(client, 0, 1)
			lock.Lock()
			defer lock.Unlock()
			all = append(all, time.Since(begin).Seconds()*1e3)
			if err != nil {
				if errors++; errors == 1 {
					fmt.Println("  error:", c.command, err)
				}
			}
		})
	}
}

// rollingRestart restarts one member after the other with SIGTERM, and pauses once each serves again.
func (c *cluster) rollingRestart(pause time.Duration) {
	for i := range 3 {
		c.clients[i].Close()
		must(c.members[i].Process.Signal(syscall.SIGTERM))
		c.members[i].Wait()
		c.launch(i)
		c.connect(i)
		time.Sleep(pause)
	}
}

func compareRestarts(both [2]*cluster, op operation) {
	const perSecond = 500
	var calm, restart [2]latencies
	for i, c := range both {
		calm[i] = c.paced(perSecond, op, func() { time.Sleep(10 * time.Second) })
		restart[i] = c.paced(perSecond, op, func() { c.rollingRestart(5 * time.Second) })
	}
	row(fmt.Sprintf("p99 latency at %d puts/s soon after the start, ms", perSecond), calm[0].p99, calm[1].p99)
	row("p99 latency during a rolling restart, ms", restart[0].p99, restart[1].p99)
	row("ratio of these two", restart[0].p99/calm[0].p99, restart[1].p99/calm[1].p99)
	row("longest put during that restart, s", restart[0].longest/1000, restart[1].longest/1000)
	fmt.Printf("%-60s %10.0f %10.0f\n", "failed puts during that restart", restart[0].errors, restart[1].errors)
}
