package main

import (
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

type operation func(client *clientv3.Client, worker, of int) error
type result struct{ perSecond, p50, p99, cpu, errors float64 }

func (c *cluster) run(workers int, d time.Duration, op operation) result {
	var all []float64
	var lock sync.Mutex
	var wg sync.WaitGroup
	var errors atomic.Int64
	cpu, begin := c.cpuSeconds(), time.Now()
	for w := range workers {
		wg.Go(func() {
			var own []float64
			for n := w; time.Since(begin) < d; n++ {
				t := time.Now()
				if err := op(c.clients[n%len(c.clients)], w, workers); err != nil {
					if errors.Add(1) == 1 {
						fmt.Println("  error:", c.command, err)
					}
					time.Sleep(20 * time.Millisecond)
					continue
				}
				own = append(own, time.Since(t).Seconds()*1e3)
			}
			lock.Lock()
			all = append(all, own...)
			lock.Unlock()
		})
	}
	wg.Wait()
	if len(all) == 0 {
		return result{errors: float64(errors.Load())}
	}
	slices.Sort(all)
	n := float64(len(all))
	return result{n / time.Since(begin).Seconds(), all[len(all)/2], all[len(all)*99/100], (c.cpuSeconds() - cpu) * 1e6 / n, float64(errors.Load())}
}

type pacedResult struct {
	millis      []float64 // in the order of the requests
	cpu, errors float64
}

// paced sends requests at a fixed rate, through the clients in turn. Latency counts from when a request was due, so
// a stall counts for every request that it delays.
func (c *cluster) paced(clients []*clientv3.Client, perSecond int, d time.Duration, op operation) pacedResult {
	const workers = 512
	millis := make([]float64, perSecond*int(d.Seconds()))
	var wg sync.WaitGroup
	var errors atomic.Int64
	cpu, begin := c.cpuSeconds(), time.Now()
	for w := range workers {
		wg.Go(func() {
			for n := w; n < len(millis); n += workers {
				due := begin.Add(time.Duration(n) * time.Second / time.Duration(perSecond))
				time.Sleep(time.Until(due))
				if op(clients[n%len(clients)], w, workers) != nil {
					errors.Add(1)
				}
				millis[n] = time.Since(due).Seconds() * 1e3
			}
		})
	}
	wg.Wait()
	return pacedResult{millis, (c.cpuSeconds() - cpu) * 1e6 / float64(len(millis)), float64(errors.Load())}
}

func (r pacedResult) figures(name string) []figure {
	return []figure{
		{name + ": p50 ms", median(r.millis)}, {name + ": p99 ms", p99(r.millis)},
		{name + ": CPU µs", r.cpu}, {name + ": errors", r.errors},
	}
}

type figure struct {
	name  string
	value float64
}

func rows(ofA, ofB []figure) {
	for i, each := range ofA {
		row(each.name, each.value, ofB[i].value)
	}
}

func p99(values []float64) float64    { return slices.Sorted(slices.Values(values))[len(values)*99/100] }
func median(values []float64) float64 { return slices.Sorted(slices.Values(values))[len(values)/2] }
func row(name string, a, b float64) {
	ratio := a / b
	if a == b {
		ratio = 1 // Such as no errors on either side.
	}
	fmt.Printf("%-60s %10.2f %10.2f   ratio %.2f\n", name, a, b, ratio)
}

func compare(name string, both [2]*cluster, workers int, ops [2]operation) {
	var figures [2][4][]float64
	for range *rounds {
		for i, c := range both {
			r := c.run(workers, *span, ops[i])
			for k, v := range []float64{r.perSecond, r.p50, r.p99, r.cpu} {
				figures[i][k] = append(figures[i][k], v)
			}
		}
	}
	clients := "clients"
	if workers == 1 {
		clients = "client"
	}
	for k, unit := range []string{"requests/s", "p50 ms", "p99 ms", "CPU µs"} {
		row(fmt.Sprintf("%s, %d %s: %s", name, workers, clients, unit), median(figures[0][k]), median(figures[1][k]))
	}
}

func memory(name string, both [2]*cluster) {
	row("resident memory "+name+", MiB", both[0].memory("VmRSS"), both[1].memory("VmRSS"))
	row("private memory "+name+", MiB", both[0].memory("RssAnon"), both[1].memory("RssAnon"))
}
