package io.balsa.spring;

import io.balsa.client.recipes.Recipes;

import org.springframework.integration.support.locks.LockRegistry;

import java.util.concurrent.locks.Lock;

/// A Spring Integration `LockRegistry` backed by Balsa or etcd, for example for aggregators and for
/// `LockRegistryLeaderInitiator`.
///
/// The locks of a process that dies are released after the TTL of the [Recipes]. Unlocking a lock
/// that was lost throws an [IllegalStateException], because others may have held it meanwhile.
public final class BalsaLockRegistry implements LockRegistry<Lock> {
    private final Recipes recipes;
    private final String prefix;

    /// @param recipes a client's recipes, with the desired TTL
    /// @param prefix the prefix of the lock names, such as `orders/locks/`
    public BalsaLockRegistry(Recipes recipes, String prefix) {
        this.recipes = recipes;
        this.prefix = prefix;
    }

    /// The lock for this key, whose `toString()` must identify it. All objects for one key are the
    /// same lock.
    @Override
    public Lock obtain(Object lockKey) {
        return recipes.lock(prefix + lockKey).asJavaLock();
    }
}
