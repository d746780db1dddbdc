package main

import (
	"context"
	"fmt"
	mrand "math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// A kind of Kubernetes object.
type kind struct {
	prefix string
	bytes  int
}

var (
	pods       = kind{"/registry/pods/", 10_000}
	nodes      = kind{"/registry/minions/", 30_000}
	nodeLeases = kind{"/registry/leases/kube-node-lease/", 500}
	events     = kind{"/registry/events/", 700}
	values     = sync.OnceValue(func() string { return randomText(1<<24 + nodes.bytes) })
)

// An object remembers the revision of its key, as an API server's cache does.
type object struct {
	sync.Mutex
	key      string
	revision int64
}

func (k kind) key(n int) string {
	return fmt.Sprintf("%snamespace-%02d/object-7d4b9c8f6d-%08d", k.prefix, n%50, n)
}

func (k kind) put(o *object, options ...clientv3.OpOption) clientv3.Op {
	at := mrand.IntN(1 << 24)
	return clientv3.OpPut(o.key, values()[at:at+k.bytes], options...)
}

// write is guarded by the object's revision. After a conflict it is repeated, as by an API server, and after an error, as by
// that server's client. It returns the number of errors.
func (o *object) write(client *clientv3.Client, op clientv3.Op) (errors int) {
	for errors < 10 {
		r, err := within(func(ctx context.Context) (*clientv3.TxnResponse, error) {
			return client.Txn(ctx).If(clientv3.Compare(clientv3.ModRevision(o.key), "=", o.revision)).
				Then(op).Else(clientv3.OpGet(o.key)).Commit()
		})
		switch {
		case err != nil:
			errors++
			time.Sleep(100 * time.Millisecond)
		case r.Succeeded && op.IsPut():
			o.revision = r.Header.Revision
			return errors
		case r.Succeeded:
			o.revision = 0
			return errors
		case len(r.Responses[0].GetResponseRange().Kvs) == 0:
			o.revision = 0
		default:
			o.revision = r.Responses[0].GetResponseRange().Kvs[0].ModRevision
		}
	}
	return errors
}

// list returns the revision of each key of a kind, which it reads in an API server's pages.
func list(client *clientv3.Client, k kind, options ...clientv3.OpOption) (found map[string]int64, revision int64, err error) {
	found = map[string]int64{}
	options = append(options, clientv3.WithRange(clientv3.GetPrefixRangeEnd(k.prefix)), clientv3.WithLimit(10_000))
	for from := k.prefix; ; {
		page, err := client.Get(bg, from, append(options, clientv3.WithRev(revision))...)
		if err != nil {
			return nil, 0, err
		}
		if revision == 0 {
			revision = page.Header.Revision
		}
		for _, kv := range page.Kvs {
			found[string(kv.Key)] = kv.ModRevision
			from = string(kv.Key) + "\x00"
		}
		if !page.More {
			return found, revision, nil
		}
	}
}

// A cache lists one kind, and follows it with a watch.
type cache struct {
	sync.Mutex
	kind      kind
	revisions map[string]int64
}

// An apiServer has a cache of each kind, and counts what would make a real one list again, or serve wrong data.
type apiServer struct {
	client            *clientv3.Client
	stop              context.CancelFunc
	caches            []*cache
	cancelled, missed atomic.Int64
}

// startAPIServer returns once it has listed everything.
func startAPIServer(client *clientv3.Client) *apiServer {
	ctx, stop := context.WithCancel(clientv3.WithRequireLeader(bg))
	s := &apiServer{client: client, stop: stop}
	var lists sync.WaitGroup
	for _, k := range []kind{pods, nodes, nodeLeases, events} {
		c := &cache{kind: k}
		s.caches = append(s.caches, c)
		lists.Go(func() {
			found, revision, err := list(client, k)
			if err != nil {
				fmt.Println("  a list has failed:", err)
				s.cancelled.Add(1)
				return
			}
			c.revisions = found
			go s.follow(ctx, c, revision)
		})
	}
	lists.Wait()
	go func() { // While a consistent list waits, an API server asks ten times a second.
		for ; ctx.Err() == nil; time.Sleep(100 * time.Millisecond) {
			client.RequestProgress(ctx)
		}
	}()
	return s
}

func (s *apiServer) follow(ctx context.Context, c *cache, seen int64) {
	for response := range s.client.Watch(ctx, c.kind.prefix, clientv3.WithPrefix(), clientv3.WithRev(seen+1),
		clientv3.WithPrevKV(), clientv3.WithProgressNotify()) {
		if response.Err() != nil && ctx.Err() == nil {
			fmt.Println("  a watch was cancelled:", response.Err())
			s.cancelled.Add(1)
		}
		c.Lock()
		for _, event := range response.Events {
			key, before := string(event.Kv.Key), event.PrevKv.GetModRevision()
			if before != c.revisions[key] || event.Kv.ModRevision < seen {
				s.missed.Add(1)
			}
			if seen, c.revisions[key] = event.Kv.ModRevision, event.Kv.ModRevision; event.Type == clientv3.EventTypeDelete {
				delete(c.revisions, key)
			}
		}
		c.Unlock()
		if response.IsProgressNotify() {
			seen = response.Header.Revision + 1
		}
	}
}

// verify counts the keys whose latest write a cache does not get within a minute.
func (s *apiServer) verify() {
	for _, c := range s.caches {
		stored, _, err := list(s.client, c.kind, clientv3.WithKeysOnly())
		must(err)
		for end := time.Now().Add(time.Minute); len(stored) > 0 && time.Now().Before(end); time.Sleep(100 * time.Millisecond) {
			c.Lock()
			for key, revision := range stored {
				if c.revisions[key] == revision || c.kind == events && s.hasExpired(key) {
					delete(stored, key)
				}
			}
			c.Unlock()
		}
		s.missed.Add(int64(len(stored)))
	}
}

func (s *apiServer) hasExpired(key string) bool {
	r, err := s.client.Get(bg, key, clientv3.WithCountOnly())
	return err == nil && r.Count == 0
}
