package client

import (
	"context"
	"fmt"
	"net"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"
	"google.golang.org/grpc/metadata"
)

// These tests put honest load on a member, which no limit may refuse.

// together runs `count` steps on `workers` goroutines, and fails with the first error.
func together(t *testing.T, workers, count int, step func(int) error) {
	t.Helper()
	var group sync.WaitGroup
	errors := make(chan error, workers)
	for worker := range workers {
		group.Go(func() {
			for i := worker; i < count; i += workers {
				if err := step(i); err != nil {
					errors <- err
					return
				}
			}
		})
	}
	group.Wait()
	if len(errors) > 0 {
		t.Fatalf("%d of %d failed, such as: %v", len(errors), workers, <-errors)
	}
}

// The client shares a stream only among contexts with the same metadata.
func ownStream(t *testing.T, number int) context.Context {
	return metadata.AppendToOutgoingContext(t.Context(), "stream", fmt.Sprint(number))
}

func TestLoadOfAStreamForEachWatch(t *testing.T) {
	client := openOne(t, 0)
	at := emptyPrefix(t, client)
	var watches []clientv3.WatchChan
	for i := range 5000 {
		watches = append(watches, client.Watch(ownStream(t, i), at+"a"))
	}
	put(t, client, at+"a", "1")
	for _, watch := range watches {
		expect(t, string(events(t, watch)().Kv.Value), "1")
	}
}

func TestLoadOfSingleRenewals(t *testing.T) {
	client := openOne(t, 0)
	lease, err := client.Grant(within(t), 60)
	if err != nil {
		t.Fatal(err)
	}
	together(t, 32, 30_000, func(int) error {
		_, err := client.KeepAliveOnce(within(t), lease.ID)
		return err
	})
}

func TestLoadOfLargeValues(t *testing.T) {
	client := openOne(t, 0)
	at := emptyPrefix(t, client)
	value := strings.Repeat("v", 1_000_000)
	together(t, 32, 32, func(i int) error {
		_, err := client.Put(within(t), fmt.Sprint(at, i), value)
		return err
	})
	together(t, 32, 32, func(i int) error {
		_, err := client.Put(within(t), fmt.Sprint(at, i), value, clientv3.WithPrevKV())
		return err
	})
	together(t, 256, 256, func(i int) error {
		_, err := client.Get(within(t), fmt.Sprint(at, i%32))
		return err
	})
	together(t, 32, 32, func(int) error {
		_, err := client.Get(within(t), at, clientv3.WithPrefix())
		return err
	})
}

func TestLoadOfLargeEvents(t *testing.T) {
	client := openOne(t, 0)
	at := emptyPrefix(t, client)
	var watches []clientv3.WatchChan
	for i := range 200 {
		watches = append(watches, client.Watch(ownStream(t, i), at+"a", clientv3.WithPrevKV()))
	}
	value := strings.Repeat("v", 400_000)
	revisions := []int64{put(t, client, at+"a", value), put(t, client, at+"a", value)}
	for _, watch := range watches {
		next := events(t, watch)
		for _, revision := range revisions {
			expect(t, fmt.Sprint(next().Kv.ModRevision), fmt.Sprint(revision))
		}
	}
}

func TestLoadOfManyKeys(t *testing.T) {
	const batches, batchKeys = 12_000, 125
	client := openOne(t, 0)
	at := emptyPrefix(t, client)
	together(t, 16, batches, func(batch int) error {
		var puts []clientv3.Op
		for i := range batchKeys {
			puts = append(puts, clientv3.OpPut(fmt.Sprint(at, batch*batchKeys+i), "v"))
		}
		_, err := client.Txn(within(t)).Then(puts...).Commit()
		return err
	})
	all, err := client.Get(within(t), at, clientv3.WithPrefix(), clientv3.WithKeysOnly())
	if err != nil {
		t.Fatal(err)
	}
	expect(t, fmt.Sprint(len(all.Kvs)), fmt.Sprint(batches*batchKeys))
	txn, err := client.Txn(within(t)).Then(clientv3.OpGet(at, clientv3.WithPrefix(), clientv3.WithKeysOnly())).Commit()
	if err != nil {
		t.Fatal(err)
	}
	expect(t, fmt.Sprint(len(txn.Responses[0].GetResponseRange().Kvs)), fmt.Sprint(batches*batchKeys))
}

// More calls at once than the smallest heap has memory for. etcd refuses more than 5,000 writes at once.
func TestLoadOfLargeBursts(t *testing.T) {
	for _, burst := range []struct{ connections, calls, bytes int }{
		{1, 5_000, 100}, {50, 5_000, 100}, {200, 4_000, 5_000},
		{1, 1_000, 100_000}, {20, 1_000, 100_000}, {1, 300, 1_000_000},
	} {
		t.Run(fmt.Sprint(burst), func(t *testing.T) {
			var clients []*clientv3.Client
			for range burst.connections {
				clients = append(clients, openOne(t, 0))
			}
			key, value := emptyPrefix(t, clients[0])+"a", strings.Repeat("v", burst.bytes)
			together(t, burst.calls, burst.calls, func(i int) error {
				_, err := clients[i%len(clients)].Put(within(t), key, value)
				return err
			})
			together(t, burst.calls, burst.calls, func(i int) error {
				_, err := clients[i%len(clients)].Get(within(t), key)
				return err
			})
		})
	}
}

func TestLoadOfLargeLeases(t *testing.T) {
	const keys, keyBytes = 1_000, 10_000
	client := openOne(t, 0)
	at := emptyPrefix(t, client) + strings.Repeat("k", keyBytes)
	lease, err := client.Grant(within(t), 600)
	if err != nil {
		t.Fatal(err)
	}
	together(t, 16, keys, func(i int) error {
		_, err := client.Put(within(t), fmt.Sprint(at, i), "", clientv3.WithLease(lease.ID))
		return err
	})
	together(t, 8, 8, func(int) error {
		status, err := client.TimeToLive(within(t), lease.ID, clientv3.WithAttachedKeys())
		if err == nil && len(status.Keys) != keys {
			return fmt.Errorf("%d keys", len(status.Keys))
		}
		return err
	})
}

// Only the first member accepts requests of this size, and it leads.
func TestARaisedLimitOfOneMember(t *testing.T) {
	config := settings(t, "", "")
	config.Endpoints, config.MaxCallSendMsgSize = config.Endpoints[:1], 32<<20
	first, err := clientv3.New(config)
	if err != nil {
		t.Fatal(err)
	}
	defer first.Close()
	status, err := first.Status(within(t), config.Endpoints[0])
	if err != nil {
		t.Fatal(err)
	}
	for member := range 3 {
		// Only the leader does it.
		openOne(t, member).MoveLeader(within(t), status.Header.MemberId)
	}
	if status, err = first.Status(within(t), config.Endpoints[0]); err != nil || status.Leader != status.Header.MemberId {
		t.Fatalf("the first member does not lead: %v, %v", status, err)
	}

	put(t, first, "app/large", strings.Repeat("v", 20_000_000))

	for member := range 3 {
		client := openOne(t, member)
		put(t, client, "app/small", "v")
		large, err := client.Get(within(t), "app/large")
		if err != nil {
			t.Fatal(err)
		}
		expect(t, fmt.Sprint(len(large.Kvs[0].Value)), "20000000")
	}
}

// Reports the lists per second while another address reads a key once a second, relative to those without it.
func BenchmarkListsBesideAnOccasionalReader(b *testing.B) {
	endpoint := strings.Split(os.Getenv("ENDPOINTS"), ",")[:1]
	connect := func(from string) *clientv3.Client {
		dialer := net.Dialer{LocalAddr: &net.TCPAddr{IP: net.ParseIP(from)}}
		dial := grpc.WithContextDialer(func(ctx context.Context, _ string) (net.Conn, error) {
			return dialer.DialContext(ctx, "tcp", endpoint[0])
		})
		client, err := clientv3.New(clientv3.Config{Endpoints: endpoint, DialOptions: []grpc.DialOption{dial}})
		if err != nil {
			b.Fatal(err)
		}
		b.Cleanup(func() { client.Close() })
		return client
	}
	check := func(_ any, err error) {
		if err != nil {
			b.Fatal(err)
		}
	}
	lister, reader := connect("127.0.0.1"), connect("127.0.0.2")
	for i := range 1_000 {
		check(lister.Put(b.Context(), fmt.Sprint("list/", i), strings.Repeat("v", 4_000)))
	}
	var lists [2]float64
	for round := range 10 {
		for range 3 {
			if round%2 == 1 {
				check(reader.Get(b.Context(), "list/0"))
			}
			for start := time.Now(); time.Since(start) < time.Second; {
				check(lister.Get(b.Context(), "list/", clientv3.WithPrefix()))
				if round >= 2 { // The first two warm up.
					lists[round%2]++
				}
			}
		}
	}
	b.ReportMetric(lists[1]/lists[0], "ratio")
}
