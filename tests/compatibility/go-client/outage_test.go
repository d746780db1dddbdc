package client

import (
	"errors"
	"strconv"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// outageSeconds is longer than run.sh waits before it kills a member.
const outageSeconds = 12

// A member may be killed during this test. The test retries writes that fail; the client must handle everything else.
func TestClientsSurviveTheLossOfAMember(t *testing.T) {
	client := open(t)
	at := emptyPrefix(t, client)
	s := session(t)
	mutex := concurrency.NewMutex(s, at+"mutex")
	if err := mutex.Lock(within(t)); err != nil {
		t.Fatal(err)
	}
	first := put(t, client, at+"count", "0")
	change := events(t, client.Watch(within(t), at+"count", clientv3.WithRev(first)))

	last := 0
	for until := time.Now().Add(outageSeconds * time.Second); time.Now().Before(until); {
		value := strconv.Itoa(last + 1)
		_, err := client.Put(within(t), at+"count", value)
		if isUnavailable(err) {
			t.Logf("retrying: %v", err)
			continue
		}
		if err != nil {
			t.Fatal(err)
		}
		last++
		expect(t, get(t, client, at, "count"), "count="+value)
		time.Sleep(5 * time.Millisecond)
	}
	t.Logf("%d writes", last)

	// Each value once, or twice if it was retried.
	for seen := -1; seen < last; {
		value, err := strconv.Atoi(string(change().Kv.Value))
		if err != nil || value != seen && value != seen+1 {
			t.Fatalf("%d follows %d, %v", value, seen, err)
		}
		seen = value
	}
	select {
	case <-s.Done():
		t.Fatal("the session has expired")
	default:
	}
	if err := mutex.Unlock(within(t)); err != nil {
		t.Fatal(err)
	}
}

func isUnavailable(err error) bool {
	var known rpctypes.EtcdError
	if errors.As(err, &known) {
		return known.Code() == codes.Unavailable
	}
	return status.Code(err) == codes.Unavailable
}
