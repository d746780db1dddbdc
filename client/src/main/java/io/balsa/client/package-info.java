/// The Java client for Balsa and etcd, with asynchronous and blocking APIs.
///
/// Start with [BalsaClient]. [Keys] and [AsyncKeys] read and write, [Leases] and [AsyncLeases]
/// manage leases, [io.balsa.client.recipes.Recipes] has locks and elections, and
/// [io.balsa.client.admin.Admin] administers the cluster.
///
/// Every call has a timeout and ends with a response or a [CallFailure]. `RetryingCall` implements
/// retries, and `Session` exactly-once writes.
@NullMarked
package io.balsa.client;

import org.jspecify.annotations.NullMarked;
