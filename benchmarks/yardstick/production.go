package main

import (
	"context"
	"fmt"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// moderateRate is about the number of updates per second in a Kubernetes cluster of 2,000 nodes.
const moderateRate = 300

// compareSecured runs a load with mutual TLS, on one server after the other.
func compareSecured(a, b string, load func(*cluster) []figure) {
	dir := scratch()
	defer os.RemoveAll(dir)
	secure := newMutualTLS(dir)
	run := func(command string) []figure {
		c := startIn(scratch(), command, 24000, 3, secure)
		defer c.stop()
		return load(c)
	}
	rows(run(a), run(b))
}

// steady sends Kubernetes updates at a moderate rate, from the first second of a new cluster.
func steady(c *cluster) []figure {
	figures := []figure{{"startup with mutual TLS, s", c.started.Seconds()}}
	update, _ := kubernetes(c)
	for _, span := range [][2]time.Duration{{0, 20}, {20, 90}, {90, 120}} {
		name := fmt.Sprintf("Kubernetes updates, seconds %d to %d", span[0], span[1])
		figures = append(figures, c.paced(c.clients, moderateRate, (span[1]-span[0])*time.Second, update).figures(name)...)
	}
	return append(figures, figure{"private memory after these updates, MiB", c.memory("RssAnon")})
}

// rolling restarts each member of a warm cluster in turn, under the load of one client that knows all three.
func rolling(c *cluster) []figure {
	const turn = 15 * time.Second
	client, mixed := []*clientv3.Client{c.clientOfAll()}, putsAndGets()
	defer client[0].Close()
	c.run(64, 30*time.Second, mixed)
	calm := c.paced(client, moderateRate, 10*time.Second, mixed)
	var operator sync.WaitGroup
	operator.Go(func() {
		for i := range c.members {
			next := time.After(turn)
			must(c.members[i].Process.Signal(syscall.SIGTERM))
			c.members[i].Wait()
			c.clients[i].Close()
			c.launch(i)
			c.connect(i)
			<-next
		}
	})
	during := c.paced(client, moderateRate, 3*turn, mixed)
	operator.Wait()
	return []figure{
		{"p99 before a rolling restart, ms", p99(calm.millis)},
		{"p99 during a rolling restart, ms", p99(during.millis)},
		{"longest request during it, ms", slices.Max(during.millis)},
		{"failed requests during it", during.errors},
	}
}

// connectAtOnce is what a restarted member meets: 500 clients connect and read a key. The fourth time, it is warm.
func connectAtOnce(c *cluster) []figure {
	var seconds [4]float64
	var failed atomic.Int64
	for round := range seconds {
		var clients sync.WaitGroup
		begin := time.Now()
		for range 500 {
			clients.Go(func() {
				client := c.client(c.url(0, 0))
				defer client.Close()
				if get()(client, 0, 1) != nil {
					failed.Add(1)
				}
			})
		}
		clients.Wait()
		seconds[round] = time.Since(begin).Seconds()
	}
	return []figure{
		{"500 clients connect to a new member, s", seconds[0]},
		{"500 clients connect to a warm member, s", seconds[3]},
		{"clients that failed to connect", float64(failed.Load())},
	}
}

// manyKeys fills the store with small values under Kubernetes' long keys, updates them, and kills the leader.
func manyKeys(c *cluster) []figure {
	const keys, perTransaction = 2_000_000, 100
	var written atomic.Int64
	nextKey := func() string {
		n := written.Add(1) * 7919 % keys
		return fmt.Sprintf("/registry/pods/namespace-%04d/deployment-7d4b9c8f6d-%08d", n%2000, n)
	}
	value, begin := randomText(128), time.Now()
	for written.Load() < keys {
		c.run(8, time.Second, func(client *clientv3.Client, _, _ int) error {
			puts := make([]clientv3.Op, perTransaction)
			for i := range puts {
				puts[i] = clientv3.OpPut(nextKey(), value)
			}
			_, err := within(func(ctx context.Context) (*clientv3.TxnResponse, error) {
				return client.Txn(ctx).Then(puts...).Commit()
			})
			return err
		})
	}
	figures := []figure{{"new keys per second, up to 2 million", float64(written.Load()) / time.Since(begin).Seconds()}}
	update := func(client *clientv3.Client, _, _ int) error {
		_, err := within(func(ctx context.Context) (*clientv3.PutResponse, error) { return client.Put(ctx, nextKey(), value) })
		return err
	}
	c.run(64, 10*time.Second, update)
	figures = append(figures, c.paced(c.clients, moderateRate, 20*time.Second, update).figures("puts to 2 million keys")...)
	figures = append(figures, figure{"private memory with 2 million keys, MiB", c.memory("RssAnon")})
	_, back := c.failover()
	return append(figures, figure{"a killed member with 2 million keys serves again, s", back})
}
