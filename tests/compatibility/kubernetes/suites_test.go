package kubernetes

import (
	"context"
	"errors"
	"testing"

	"k8s.io/apiserver/pkg/features"
	"k8s.io/apiserver/pkg/storage"
	"k8s.io/apiserver/pkg/storage/etcd3"
	"k8s.io/apiserver/pkg/storage/feature"
	suites "k8s.io/apiserver/pkg/storage/testing"
	"k8s.io/apiserver/pkg/storage/testing/correctness"
	utilfeature "k8s.io/apiserver/pkg/util/feature"
	"k8s.io/component-base/featuregate"
	featuregatetesting "k8s.io/component-base/featuregate/testing"
)

// suite is one that k8s.io/apiserver/pkg/storage/testing exports. Omitted are its benchmarks, and
// RunTestOptionalWatchBookmarksWithCorrectResourceVersion: it fails unless 100 writes one after another take less than
// 3 seconds, which depends on the machine.
type suite struct {
	name string
	run  func(ctx context.Context, t *testing.T, s *apiStorage)
}

// of is a suite that takes nothing but a store.
func of[S storage.Interface](name string, run func(context.Context, *testing.T, S)) suite {
	return suite{name, func(ctx context.Context, t *testing.T, s *apiStorage) { run(ctx, t, any(s).(S)) }}
}

var forAll = []suite{
	{"Create", func(ctx context.Context, t *testing.T, s *apiStorage) {
		suites.RunTestCreate(ctx, t, s, s.checkStored)
	}},
	of("CreateWithTTL", suites.RunTestCreateWithTTL),
	of("CreateWithKeyExist", suites.RunTestCreateWithKeyExist),
	{"Get", func(ctx context.Context, t *testing.T, s *apiStorage) {
		suites.RunTestGet(ctx, t, s, s.write)
	}},
	{"DeleteOnce", func(ctx context.Context, t *testing.T, s *apiStorage) {
		suites.RunTestDeleteOnce(ctx, t, s, s.prefix, codec)
	}},
	{"UpdateOnce", func(ctx context.Context, t *testing.T, s *apiStorage) {
		suites.RunTestUpdateOnce(ctx, t, s, s.prefix, codec)
	}},
	of("UnconditionalDelete", suites.RunTestUnconditionalDelete),
	of("ConditionalDelete", suites.RunTestConditionalDelete),
	of("DeleteWithSuggestion", suites.RunTestDeleteWithSuggestion),
	of("DeleteWithSuggestionAndConflict", suites.RunTestDeleteWithSuggestionAndConflict),
	of("DeleteWithSuggestionOfDeletedObject", suites.RunTestDeleteWithSuggestionOfDeletedObject),
	of("DeleteWithConflict", suites.RunTestDeleteWithConflict),
	of("ValidateDeletionWithSuggestion", suites.RunTestValidateDeletionWithSuggestion),
	of("ValidateDeletionWithOnlySuggestionValid", suites.RunTestValidateDeletionWithOnlySuggestionValid),
	of("PreconditionalDeleteWithSuggestion", suites.RunTestPreconditionalDeleteWithSuggestion),
	of("PreconditionalDeleteWithOnlySuggestionPass", suites.RunTestPreconditionalDeleteWithOnlySuggestionPass),
	{"DeleteExpectedTransformOrDecodeError", func(ctx context.Context, t *testing.T, s *apiStorage) {
		suites.RunTestDeleteExpectedTransformOrDecodeError(ctx, t, s, s.setUnreadable)
	}},
	{"DeleteWithSuggestionAndMissingExpectedError", func(ctx context.Context, t *testing.T, s *apiStorage) {
		suites.RunTestDeleteWithSuggestionAndMissingExpectedTransformOrDecodeError(ctx, t, s)
	}},
	of("GuaranteedUpdateWithTTL", suites.RunTestGuaranteedUpdateWithTTL),
	of("GuaranteedUpdateWithConflict", suites.RunTestGuaranteedUpdateWithConflict),
	of("GuaranteedUpdateWithSuggestionAndConflict", suites.RunTestGuaranteedUpdateWithSuggestionAndConflict),
	{"List", func(ctx context.Context, t *testing.T, s *apiStorage) {
		suites.RunTestList(ctx, t, s, s.compact, s.cached, s.lists)
	}},
	{"ConsistentList", func(ctx context.Context, t *testing.T, s *apiStorage) {
		suites.RunTestConsistentList(ctx, t, s, s.write, s.cached, true, s.cached)
	}},
	{"GetListNonRecursive", func(ctx context.Context, t *testing.T, s *apiStorage) {
		suites.RunTestGetListNonRecursive(ctx, t, s.write, s)
	}},
	of("GetListRecursivePrefix", suites.RunTestGetListRecursivePrefix),
	of("ListPaging", suites.RunTestListPaging),
	{"ListContinuation", func(ctx context.Context, t *testing.T, s *apiStorage) {
		suites.RunTestListContinuation(ctx, t, s, s.checkRequests)
	}},
	{"ListContinuationWithFilter", func(ctx context.Context, t *testing.T, s *apiStorage) {
		suites.RunTestListContinuationWithFilter(ctx, t, s, s.checkRequests)
	}},
	{"ListPaginationRareObject", func(ctx context.Context, t *testing.T, s *apiStorage) {
		suites.RunTestListPaginationRareObject(ctx, t, s, s.checkRequests)
	}},
	of("NamespaceScopedList", suites.RunTestNamespaceScopedList),
	{"CompactRevision", func(ctx context.Context, t *testing.T, s *apiStorage) {
		suites.RunTestCompactRevision(ctx, t, s, s.write, s.compact)
	}},
	{"Stats", func(ctx context.Context, t *testing.T, s *apiStorage) {
		suites.RunTestStats(ctx, t, s, codec, s.transformer, s.cached)
	}},
	of("Watch", suites.RunTestWatch),
	of("NamespaceScopedWatch", suites.RunTestNamespaceScopedWatch),
	of("DeleteTriggerWatch", suites.RunTestDeleteTriggerWatch),
	of("WatchFromNonZero", suites.RunTestWatchFromNonZero),
	of("DelayedWatchDelivery", suites.RunTestDelayedWatchDelivery),
	of("WatcherTimeout", suites.RunTestWatcherTimeout),
	{"WatchDeleteEventObjectHaveLatestRV", func(ctx context.Context, t *testing.T, s *apiStorage) {
		suites.RunTestWatchDeleteEventObjectHaveLatestRV(ctx, t, s, true, false, nil)
	}},
	of("WatchInitializationSignal", suites.RunTestWatchInitializationSignal),
	{"WatchDispatchBookmarkEvents", func(ctx context.Context, t *testing.T, s *apiStorage) {
		suites.RunTestWatchDispatchBookmarkEvents(ctx, t, s, s.cached)
	}},
	of("SendInitialEventsBackwardCompatibility", suites.RunSendInitialEventsBackwardCompatibility),
}

// Kubernetes does not run these with its watch cache, which reads objects before a suite makes them unreadable, or needs
// another setup for them (forCache). The first one watches from revision 1, which others compact.
var forStore = []suite{
	of("WatchSemantics", suites.RunWatchSemantics),
	{"DeleteWithConflictAndMissingExpectedError", func(ctx context.Context, t *testing.T, s *apiStorage) {
		suites.RunTestDeleteWithConflictAndMissingExpectedTransformOrDecodeError(ctx, t, s, s.setUnreadable)
	}},
	{"GuaranteedUpdate", func(ctx context.Context, t *testing.T, s *apiStorage) {
		suites.RunTestGuaranteedUpdate(ctx, t, s, s.checkStored)
	}},
	of("GuaranteedUpdateChecksStoredData", suites.RunTestGuaranteedUpdateChecksStoredData),
	of("TransformationFailure", suites.RunTestTransformationFailure),
	{"GetListWithErrorAggregation", func(ctx context.Context, t *testing.T, s *apiStorage) {
		s.Interface = etcd3.NewStoreWithUnsafeCorruptObjectDeletion(s.Interface, pods)
		suites.RunTestGetListWithErrorAggregation(ctx, t, s, corruption())
	}},
	{"ListInconsistentContinuation", func(ctx context.Context, t *testing.T, s *apiStorage) {
		suites.RunTestListInconsistentContinuation(ctx, t, s, s.compact)
	}},
	of("ListResourceVersionMatch", suites.RunTestListResourceVersionMatch),
	of("KeySchema", suites.RunTestKeySchema),
	of("ClusterScopedWatch", suites.RunTestClusterScopedWatch),
	{"WatchFromZero", func(ctx context.Context, t *testing.T, s *apiStorage) {
		suites.RunTestWatchFromZero(ctx, t, s, s.compact)
	}},
	of("WatchError", suites.RunTestWatchError),
	of("WatchErrorIsBlockingFurtherEvents", suites.RunWatchErrorIsBlockingFurtherEvents),
	{"WatchWithUnsafeDelete", func(ctx context.Context, t *testing.T, s *apiStorage) {
		suites.RunTestWatchWithUnsafeDelete(ctx, t, s, corruption())
	}},
	of("WatchContextCancel", suites.RunTestWatchContextCancel),
	{"ProgressNotify", func(ctx context.Context, t *testing.T, s *apiStorage) {
		suites.RunOptionalTestProgressNotify(ctx, t, s, s.write)
	}},
	of("WatchSemanticInitialEventsExtended", suites.RunWatchSemanticInitialEventsExtended),
	of("WatchListMatchSingle", suites.RunWatchListMatchSingle),
	{"WatchWithoutPrevKV", func(ctx context.Context, t *testing.T, s *apiStorage) {
		suites.RunTestWatchDeleteEventObjectHaveLatestRV(ctx, t, s, true, true, s.watches)
	}},
	{"WatchWithoutPrevKVReverseError", func(ctx context.Context, t *testing.T, s *apiStorage) {
		failure := errors.New("no name")
		s.nameOf = func(string) (string, string, error) { return "", "", failure }
		suites.RunTestWatchWithoutPrevKVReverseError(ctx, t, s, failure)
	}},
	{"WatchMultiKeyTransaction", func(ctx context.Context, t *testing.T, s *apiStorage) {
		suites.RunTestWatchMultiKeyTransaction(ctx, t, s, s.client)
	}},
	{"WatchResync", func(ctx context.Context, t *testing.T, s *apiStorage) {
		suites.RunTestWatchResync(ctx, t, s, false, false, s.compact, nil, nil)
	}},
	{"OptimisticConcurrency", func(ctx context.Context, t *testing.T, s *apiStorage) {
		suites.RunTestOptimisticConcurrency(ctx, t, s, false, s.lists)
	}},
}

// These expect that the cache has read what they created. The first one watches from revision 1.
var forCache = []suite{
	{"WatchSemantics", func(ctx context.Context, t *testing.T, s *apiStorage) {
		suites.RunWatchSemantics(ctx, t, followed{s})
	}},
	{"WatchSemanticInitialEventsExtended", func(ctx context.Context, t *testing.T, s *apiStorage) {
		suites.RunWatchSemanticInitialEventsExtended(ctx, t, followed{s})
	}},
	{"WatchListMatchSingle", func(ctx context.Context, t *testing.T, s *apiStorage) {
		suites.RunWatchListMatchSingle(ctx, t, followed{s})
	}},
}

func runAll(t *testing.T, all []suite, open func(t *testing.T) *apiStorage) {
	for _, suite := range all {
		t.Run(suite.name, func(t *testing.T) { suite.run(context.Background(), t, open(t)) })
	}
}

func disable(t *testing.T, gate featuregate.Feature) {
	featuregatetesting.SetFeatureGateDuringTest(t, utilfeature.DefaultFeatureGate, gate, false)
}

// TestStore reads lists in streams, as API servers do by default.
func TestStore(t *testing.T) {
	open := func(t *testing.T) *apiStorage { return openStore(t, "") }
	runAll(t, forStore, open)
	runAll(t, forAll, open)
	t.Run("GetListWithoutErrorAggregation", func(t *testing.T) {
		disable(t, features.AllowUnsafeMalformedObjectDeletion)
		suites.RunTestGetListWithoutErrorAggregation(context.Background(), t, open(t), corruption())
	})
	if !feature.DefaultFeatureSupportChecker.Supports(storage.RangeStream) {
		t.Error("the servers rejected streamed lists")
	}
}

// TestStoreWithPages reads lists in pages, as older API servers do.
func TestStoreWithPages(t *testing.T) {
	disable(t, features.EtcdRangeStream)
	open := func(t *testing.T) *apiStorage { return openStore(t, "") }
	runAll(t, forStore, open)
	runAll(t, forAll, open)
}

// TestCorrectness compares each response with a model that begins at revision 1, so it needs new servers.
func TestCorrectness(t *testing.T) {
	s := openStore(t, "")
	correctness.RunTestCorrectness(context.Background(), t, s, s.prefix, podKey, s.compact)
}

func TestWatchCache(t *testing.T) {
	open := func(t *testing.T) *apiStorage { return openCache(t, podKey) }
	runAll(t, forCache, open)
	runAll(t, forAll, open)
	t.Run("KeySchema", func(t *testing.T) {
		suites.RunTestKeySchema(context.Background(), t, openCache(t, podKeyOfEitherScope))
	})
	t.Run("ClusterScopedWatch", func(t *testing.T) {
		suites.RunTestClusterScopedWatch(context.Background(), t, openCache(t, podKeyWithoutNamespace))
	})
}
