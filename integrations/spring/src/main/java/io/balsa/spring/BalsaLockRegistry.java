package io.balsa.spring;

import io.balsa.client.recipes.Recipes;

import org.springframework.integration.support.locks.LockRegistry;

import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.locks.Lock;

/// A Spring Integration `LockRegistry` backed by Balsa or etcd, for example for aggregators and for
/// `LockRegistryLeaderInitiator`.
///
/// The locks of a process that dies are released after the TTL of the [Recipes]. Unlocking a lock
/// that was lost throws an [IllegalStateException], because others may have held it meanwhile.
public final class BalsaLockRegistry implements LockRegistry<Lock> {
    /// Bounds the cache of lock objects. Spring uses many lock names, and idle locks cost little.
    private static final int LOCKS_MAX = 100_000;

    private final Recipes recipes;
    private final String prefix;
    private final ConcurrentMap<String, Lock> locks = new ConcurrentHashMap<>();

    /// @param recipes a client's recipes, with the desired TTL
    /// @param prefix the prefix of the lock names, such as `orders/locks/`
    public BalsaLockRegistry(Recipes recipes, String prefix) {
        this.recipes = recipes;
        this.prefix = prefix;
    }

    /// The lock for this key, whose `toString()` must identify it.
    @Override
    public Lock obtain(Object lockKey) {
        if (locks.size() > LOCKS_MAX) {
            locks.clear(); // Holders keep their references, and the lock state is in the cluster.
        }
        return locks.computeIfAbsent(
                lockKey.toString(), name -> recipes.lock(prefix + name).asJavaLock());
    }
}
