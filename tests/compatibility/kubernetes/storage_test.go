package kubernetes

import (
	"context"
	"errors"
	"os"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/kubernetes"
	"go.etcd.io/etcd/server/v3/embed"
	"k8s.io/apimachinery/pkg/api/apitesting"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/apiserver/pkg/apis/example"
	examplev1 "k8s.io/apiserver/pkg/apis/example/v1"
	"k8s.io/apiserver/pkg/storage"
	"k8s.io/apiserver/pkg/storage/etcd3"
	"k8s.io/apiserver/pkg/storage/etcd3/testserver"
	storagetesting "k8s.io/apiserver/pkg/storage/testing"
	"k8s.io/apiserver/pkg/storage/value"
	"k8s.io/utils/clock"
)

const (
	resources = "/pods/"
	// Every stored value begins with this.
	mark = "stored:"
)

var (
	versioner = storage.APIObjectVersioner{}
	codec     = newCodec()
	pods      = schema.GroupResource{Resource: "pods"}
)

func newCodec() runtime.Codec {
	scheme := runtime.NewScheme()
	metav1.AddToGroupVersion(scheme, metav1.SchemeGroupVersion)
	utilruntime.Must(example.AddToScheme(scheme))
	utilruntime.Must(examplev1.AddToScheme(scheme))
	return apitesting.TestCodec(serializer.NewCodecFactory(scheme), examplev1.SchemeGroupVersion)
}

func newPod() runtime.Object     { return &example.Pod{} }
func newPodList() runtime.Object { return &example.PodList{} }

// endpoints returns the comma-separated ENDPOINTS. If that is unset, it starts etcd, as a reference for the suites.
func endpoints(t *testing.T) []string {
	t.Helper()
	if given := os.Getenv("ENDPOINTS"); given != "" {
		return strings.Split(given, ",")
	}
	return testserver.RunEtcd(t, func(config *embed.Config) { config.WatchProgressNotifyInterval = time.Second }).Endpoints()
}

func connect(t *testing.T, endpoints []string) *kubernetes.Client {
	t.Helper()
	client, err := kubernetes.New(clientv3.Config{Endpoints: endpoints, DialTimeout: 10 * time.Second})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = client.Close() })
	return client
}

// apiStorage is where an API server keeps its objects: Kubernetes' store on etcd, or its watch cache in front of that store.
type apiStorage struct {
	storage.Interface
	// The same, without the cache.
	store       storage.Interface
	cached      bool
	prefix      string
	transformer *transformer
	// The store's requests to the servers.
	requests *storagetesting.KVRecorder
	lists    *storagetesting.KubernetesRecorder
	watches  *storagetesting.WatchRecorder
	// Finds the object of a deletion that a watch reports without its value.
	nameOf storage.ReverseKeyFunc
	// The tests' own client.
	client *clientv3.Client
}

// openStore deletes all keys, and opens Kubernetes' store.
func openStore(t *testing.T, prefix string) *apiStorage {
	t.Helper()
	endpoints := endpoints(t)
	client := connect(t, endpoints).Client
	if _, err := client.Delete(context.Background(), "", clientv3.WithPrefix()); err != nil {
		t.Fatal(err)
	}
	recorded := connect(t, endpoints)
	lists := storagetesting.NewKubernetesRecorder(recorded.Kubernetes)
	requests := storagetesting.NewKVRecorder(recorded.KV, lists)
	recorded.Kubernetes = lists
	recorded.KV = requests
	watches := storagetesting.NewWatchRecorder(recorded.Watcher)
	recorded.Watcher = watches

	compactor := etcd3.NewCompactor(client, 0, clock.RealClock{}, nil)
	t.Cleanup(compactor.Stop)
	leases := etcd3.NewDefaultLeaseManagerConfig()
	// Otherwise objects outlive their TTL by a minute.
	leases.ReuseDurationSeconds = 1
	s := &apiStorage{
		prefix: prefix, transformer: newTransformer(), requests: requests, lists: lists, watches: watches, client: client,
		nameOf: storagetesting.PodReverseKeyFunc(resources, true),
	}
	nameOf := func(key string) (string, string, error) { return s.nameOf(key) }
	store, err := etcd3.New(recorded, compactor, codec, newPod, newPodList, nameOf, prefix, resources, pods, s.transformer,
		leases, etcd3.NewDefaultDecoder(codec, versioner), versioner)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(store.Close)
	s.Interface, s.store = store, store
	return s
}

// UnderlyingStorage is how suites bypass the cache.
func (s *apiStorage) UnderlyingStorage() storage.Interface { return s.store }

// transformer is where an API server would encrypt what it stores. The suites replace it while the store is open.
type transformer struct {
	marks   *storagetesting.PrefixTransformer
	current atomic.Pointer[value.Transformer]
}

func newTransformer() *transformer {
	t := &transformer{marks: storagetesting.NewPrefixTransformer([]byte(mark), false)}
	t.replace(t.marks)
	return t
}

// replace returns a function that undoes it.
func (t *transformer) replace(next value.Transformer) func() {
	previous := t.current.Swap(&next)
	return func() { t.current.Store(previous) }
}

func (t *transformer) TransformFromStorage(ctx context.Context, data []byte, about value.Context) ([]byte, bool, error) {
	return (*t.current.Load()).TransformFromStorage(ctx, data, about)
}

func (t *transformer) TransformToStorage(ctx context.Context, data []byte, about value.Context) ([]byte, error) {
	return (*t.current.Load()).TransformToStorage(ctx, data, about)
}

// UpdateTransformer is how suites make objects unreadable.
func (s *apiStorage) UpdateTransformer(modify storagetesting.TransformerModifier) func() {
	return s.transformer.replace(modify(*s.transformer.current.Load()))
}

// UpdatePrefixTransformer is how suites change what objects are marked with.
func (s *apiStorage) UpdatePrefixTransformer(modify storagetesting.PrefixTransformerModifier) func() {
	marks := *s.transformer.marks
	return s.transformer.replace(modify(&marks))
}

type unreadable struct{ value.Transformer }

func (unreadable) TransformFromStorage(context.Context, []byte, value.Context) ([]byte, bool, error) {
	return nil, false, errors.New("unreadable")
}

// setUnreadable makes all objects unreadable, or readable again.
func (s *apiStorage) setUnreadable(on bool) {
	if on {
		s.transformer.replace(unreadable{s.transformer.marks})
	} else {
		s.transformer.replace(s.transformer.marks)
	}
}

// corruption returns the error by which the store recognizes a corrupt object.
func corruption() error {
	_, _, err := etcd3.WithCorruptObjErrorHandlingTransformer(unreadable{}).
		TransformFromStorage(context.Background(), nil, value.DefaultContext{})
	return err
}

// checkStored checks that the key holds an object without its own revision.
func (s *apiStorage) checkStored(ctx context.Context, t *testing.T, key string) {
	t.Helper()
	stored, err := s.client.Get(ctx, s.prefix+key)
	if err != nil {
		t.Fatal(err)
	}
	if len(stored.Kvs) != 1 {
		t.Fatalf("%s has %d values", key, len(stored.Kvs))
	}
	object, err := runtime.Decode(codec, stored.Kvs[0].Value[len(mark):])
	if err != nil {
		t.Fatal(err)
	}
	if revision := object.(*example.Pod).ResourceVersion; revision != "" {
		t.Errorf("%s is stored with revision %s", key, revision)
	}
}

// checkRequests checks how many objects a list read, and that the page size doubled with each request.
func (s *apiStorage) checkRequests(t *testing.T, pageSize, objects uint64) {
	t.Helper()
	if s.cached {
		return
	}
	if read := s.transformer.marks.GetReadsAndReset(); read != objects {
		t.Errorf("%d objects were read instead of %d", read, objects)
	}
	expected := uint64(1)
	for page, read := pageSize, pageSize; pageSize > 0 && read < objects; read += page {
		page *= 2
		expected++
	}
	if sent := s.requests.GetReadsAndReset() + s.requests.GetStreamReadsAndReset(); sent != expected {
		t.Errorf("%d requests were sent instead of %d", sent, expected)
	}
}

// write moves the servers to the next revision without a change of any object.
func (s *apiStorage) write(ctx context.Context, t *testing.T) int64 {
	t.Helper()
	written, err := s.client.Put(ctx, "unrelated", "")
	if err != nil {
		t.Fatal(err)
	}
	return written.Header.Revision
}

// compact compacts the history as another API server would, and waits until this one has noticed.
func (s *apiStorage) compact(ctx context.Context, t *testing.T, resourceVersion string) {
	t.Helper()
	revision, err := strconv.ParseInt(resourceVersion, 10, 64)
	if err != nil {
		t.Fatal(err)
	}
	// A compare on the version of this key elects the compactor.
	last, err := s.client.Get(ctx, "compact_rev_key")
	if err != nil {
		t.Fatal(err)
	}
	times := int64(0)
	if len(last.Kvs) > 0 {
		times = last.Kvs[0].Version
	}
	if _, _, compacted, err := etcd3.Compact(ctx, s.client, times, revision); err != nil || compacted != revision {
		t.Fatalf("compacted to %d instead of %d: %v", compacted, revision, err)
	}
	for deadline := time.Now().Add(time.Minute); s.CompactRevision() != revision; time.Sleep(100 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("the API server does not know of the compaction to %d", revision)
		}
	}
}
