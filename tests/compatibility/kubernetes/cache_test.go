package kubernetes

import (
	"context"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apiserver/pkg/apis/example"
	"k8s.io/apiserver/pkg/storage"
	"k8s.io/apiserver/pkg/storage/cacher"
	"k8s.io/apiserver/pkg/storage/feature"
	"k8s.io/client-go/tools/cache"
)

func podKey(pod runtime.Object) (string, error) { return storage.NamespaceKeyFunc(resources, pod) }

func podKeyWithoutNamespace(pod runtime.Object) (string, error) {
	return storage.NoNamespaceKeyFunc(resources, pod)
}

func podKeyOfEitherScope(pod runtime.Object) (string, error) {
	if pod.(*example.Pod).Namespace == "" {
		return podKeyWithoutNamespace(pod)
	}
	return podKey(pod)
}

func podFields(object runtime.Object) (labels.Set, fields.Set, error) {
	pod := object.(*example.Pod)
	return pod.Labels, fields.Set{
		"metadata.name":      pod.Name,
		"metadata.namespace": pod.Namespace,
		"spec.nodeName":      pod.Spec.NodeName,
		"spec.restartPolicy": string(pod.Spec.RestartPolicy),
		"status.phase":       string(pod.Status.Phase),
	}, nil
}

func nodeOf(pod runtime.Object) string { return pod.(*example.Pod).Spec.NodeName }

// openCache opens the API server's watch cache in front of an empty store.
func openCache(t *testing.T, keyOf func(runtime.Object) (string, error)) *apiStorage {
	t.Helper()
	s := openStore(t, "/registry")
	awaitProgressRequests(t)
	watched, err := cacher.NewCacherFromConfig(cacher.Config{
		Storage:             s.Interface,
		Versioner:           versioner,
		GroupResource:       pods,
		EventsHistoryWindow: cacher.DefaultEventFreshDuration,
		ResourcePrefix:      resources,
		KeyFunc:             keyOf,
		GetAttrsFunc:        podFields,
		IndexerFuncs:        storage.IndexerFuncs{"spec.nodeName": nodeOf},
		Indexers: &cache.Indexers{
			"f:spec.nodeName": func(pod any) ([]string, error) {
				return []string{nodeOf(pod.(runtime.Object))}, nil
			},
			"f:metadata.namespace": func(pod any) ([]string, error) {
				return []string{pod.(*example.Pod).Namespace}, nil
			},
		},
		NewFunc:     newPod,
		NewListFunc: newPodList,
		Codec:       codec,
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(watched.Stop)
	if err := watched.Wait(context.Background()); err != nil {
		t.Fatal(err)
	}
	reads := cacher.NewCacheDelegator(watched, s.Interface)
	t.Cleanup(reads.Stop)
	s.Interface = reads
	s.cached = true
	return s
}

// awaitProgressRequests waits until the API server considers the servers' version recent enough for watch progress
// requests. Otherwise consistent reads would bypass its cache.
func awaitProgressRequests(t *testing.T) {
	t.Helper()
	for deadline := time.Now().Add(time.Minute); ; time.Sleep(10 * time.Millisecond) {
		if feature.DefaultFeatureSupportChecker.Supports(storage.RequestWatchProgress) {
			return
		}
		if time.Now().After(deadline) {
			t.Fatal("the API server would not send watch progress requests to these servers")
		}
	}
}

// followed is a cache whose Create returns only after the cache has seen the object.
type followed struct{ storage.Interface }

func (f followed) Create(ctx context.Context, key string, object, created runtime.Object, ttl uint64) error {
	if err := f.Interface.Create(ctx, key, object, created, ttl); err != nil {
		return err
	}
	options := storage.GetOptions{ResourceVersion: created.(*example.Pod).ResourceVersion}
	return f.Interface.Get(ctx, key, options, newPod())
}
