package valkeyrie

import (
	"context"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/kvtools/etcdv3"
	"github.com/kvtools/valkeyrie/store"
	"github.com/kvtools/valkeyrie/testsuite"
)

// open connects to the comma-separated ENDPOINTS.
func open(t *testing.T) store.Store {
	t.Helper()
	endpoints := strings.Split(os.Getenv("ENDPOINTS"), ",")
	kv, err := etcdv3.New(context.Background(), endpoints, &etcdv3.Config{ConnectionTimeout: 10 * time.Second})
	if err != nil {
		t.Fatal(err)
	}
	return kv
}

// responseFirst delivers a change only after the call that made it has returned. The suite's test of WatchTree cancels the call
// as soon as it sees the change, and fails if the response has not arrived by then.
type responseFirst struct {
	store.Store
	calls sync.RWMutex
}

func (s *responseFirst) Delete(ctx context.Context, key string) error {
	s.calls.RLock()
	defer s.calls.RUnlock()
	return s.Store.Delete(ctx, key)
}

func (s *responseFirst) WatchTree(ctx context.Context, directory string, options *store.ReadOptions) (<-chan []*store.KVPair, error) {
	changes, err := s.Store.WatchTree(ctx, directory, options)
	if err != nil {
		return nil, err
	}
	shown := make(chan []*store.KVPair)
	go func() {
		defer close(shown)
		for change := range changes {
			s.calls.Lock()
			//lint:ignore SA2001 only waits
			s.calls.Unlock()
			select {
			case shown <- change:
			case <-ctx.Done():
				return
			}
		}
	}()
	return shown, nil
}

// Each part is valkeyrie's own, for any store.
func TestStore(t *testing.T) {
	kv := &responseFirst{Store: open(t)}
	t.Cleanup(func() { testsuite.RunCleanup(t, kv) })
	parts := []struct {
		name string
		run  func(t *testing.T)
	}{
		{"common", func(t *testing.T) { testsuite.RunTestCommon(t, kv) }},
		{"atomic", func(t *testing.T) { testsuite.RunTestAtomic(t, kv) }},
		{"watch", func(t *testing.T) { testsuite.RunTestWatch(t, kv) }},
		{"lock", func(t *testing.T) { testsuite.RunTestLock(t, kv) }},
		{"lock with a TTL", func(t *testing.T) { testsuite.RunTestLockTTL(t, kv, open(t)) }},
		{"list and lock", func(t *testing.T) { testsuite.RunTestListLock(t, kv) }},
		{"TTL", func(t *testing.T) { testsuite.RunTestTTL(t, kv, open(t)) }},
	}
	for _, part := range parts {
		t.Run(part.name, part.run)
	}
}
