package main

import (
	"context"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// light reports the CPU time that a new single member of each server spends on a load that leaves it mostly idle.
func light(name, a, b string, load func(*clientv3.Client)) {
	both := [2]*cluster{start(a, 24000, 1), start(b, 24100, 1)}
	var seconds [2]float64
	var wg sync.WaitGroup
	for i, c := range both {
		wg.Go(func() {
			defer c.stop()
			before := c.cpuSeconds()
			load(c.clients[0])
			seconds[i] = c.cpuSeconds() - before
		})
	}
	wg.Wait()
	row("CPU seconds of a new single member, "+name, seconds[0], seconds[1])
}

// slowPuts is the load of `etcdctl check perf --load s`: new keys of 256 bytes with values of 1 KiB.
func slowPuts(client *clientv3.Client) {
	value, ticks := randomText(1024), time.Tick(time.Second/150)
	var wg sync.WaitGroup
	for range 60 * 150 {
		<-ticks
		wg.Go(func() {
			_, err := client.Put(bg, randomText(256), value)
			must(err)
		})
	}
	wg.Wait()
}

// keepLeases grants leases with a TTL of 5 s, which the client renews three times per TTL.
func keepLeases(client *clientv3.Client) {
	ctx, cancel := context.WithTimeout(bg, 25*time.Second)
	defer cancel()
	var wg sync.WaitGroup
	for range 5000 {
		lease, err := client.Grant(ctx, 5)
		if ctx.Err() != nil {
			panic("this machine is too slow for the load 'light': 5,000 grants take more than 25 s")
		}
		must(err)
		renewals, err := client.KeepAlive(ctx, lease.ID)
		must(err)
		wg.Go(func() {
			for range renewals {
			}
			if ctx.Err() == nil {
				panic("a lease expired")
			}
		})
	}
	wg.Wait()
}
