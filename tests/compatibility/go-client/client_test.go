package client

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"os"
	"strings"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// timeout limits every call and every wait.
const timeout = 30 * time.Second

// authEnabled means that run.sh has created the users root and ann, who has access to the prefix app/.
var authEnabled = os.Getenv("USERS") == "on"

// open connects to the comma-separated ENDPOINTS: over TLS if CA_FILE is set, and as ann if authentication is enabled.
func open(t *testing.T) *clientv3.Client {
	t.Helper()
	return openAs(t, "ann", "word")
}

// openOne connects to a single member. The concurrency package reads at a revision that other members may not have yet.
func openOne(t *testing.T, number int) *clientv3.Client {
	t.Helper()
	client := open(t)
	endpoints := client.Endpoints()
	client.SetEndpoints(endpoints[number%len(endpoints)])
	return client
}

// openRoot connects with full permissions.
func openRoot(t *testing.T) *clientv3.Client {
	t.Helper()
	return openAs(t, "root", "secret")
}

func openAs(t *testing.T, user, password string) *clientv3.Client {
	t.Helper()
	client, err := clientv3.New(settings(t, user, password))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { client.Close() })
	return client
}

func settings(t *testing.T, user, password string) clientv3.Config {
	t.Helper()
	config := clientv3.Config{Endpoints: strings.Split(os.Getenv("ENDPOINTS"), ","), DialTimeout: timeout}
	if file := os.Getenv("CA_FILE"); file != "" {
		pem, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		authorities := x509.NewCertPool()
		if !authorities.AppendCertsFromPEM(pem) {
			t.Fatalf("%s contains no certificate", file)
		}
		config.TLS = &tls.Config{RootCAs: authorities}
	}
	if authEnabled {
		config.Username, config.Password = user, password
	}
	return config
}

// within returns a context that expires after the timeout.
func within(t *testing.T) context.Context {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	t.Cleanup(cancel)
	return ctx
}

// emptyPrefix returns the key prefix of a test, after deleting its keys.
func emptyPrefix(t *testing.T, client *clientv3.Client) string {
	t.Helper()
	prefix := "app/" + t.Name() + "/"
	if _, err := client.Delete(within(t), prefix, clientv3.WithPrefix()); err != nil {
		t.Fatal(err)
	}
	return prefix
}

// put returns the revision of the write.
func put(t *testing.T, kv clientv3.KV, key, value string, options ...clientv3.OpOption) int64 {
	t.Helper()
	response, err := kv.Put(within(t), key, value, options...)
	if err != nil {
		t.Fatal(err)
	}
	return response.Header.Revision
}

// get returns the key-values as space-separated "key=value", without the key prefix.
func get(t *testing.T, kv clientv3.KV, prefix, key string, options ...clientv3.OpOption) string {
	t.Helper()
	response, err := kv.Get(within(t), prefix+key, options...)
	if err != nil {
		t.Fatal(err)
	}
	return show(prefix, response.Kvs)
}

func show(prefix string, kvs []*mvccpb.KeyValue) string {
	var texts []string
	for _, kv := range kvs {
		texts = append(texts, strings.TrimPrefix(string(kv.Key), prefix)+"="+string(kv.Value))
	}
	return strings.Join(texts, " ")
}

func expect(t *testing.T, found, wanted string) {
	t.Helper()
	if found != wanted {
		t.Fatalf("got %q, want %q", found, wanted)
	}
}

// next receives one value from a channel.
func next[T any](t *testing.T, from <-chan T) T {
	t.Helper()
	select {
	case value, open := <-from:
		if !open {
			t.Fatal("the channel was closed")
		}
		return value
	case <-time.After(timeout):
		t.Fatalf("received nothing within %s", timeout)
	}
	panic("unreachable")
}

// events returns a function that waits for the next event of a watch. A response may contain several.
func events(t *testing.T, changes clientv3.WatchChan) func() *clientv3.Event {
	var waiting []*clientv3.Event
	return func() *clientv3.Event {
		t.Helper()
		for len(waiting) == 0 {
			change := next(t, changes)
			if change.Err() != nil {
				t.Fatal(change.Err())
			}
			waiting = change.Events
		}
		event := waiting[0]
		waiting = waiting[1:]
		return event
	}
}
