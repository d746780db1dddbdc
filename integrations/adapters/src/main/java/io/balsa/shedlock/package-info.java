/// ShedLock with locks in Balsa or etcd: see [io.balsa.shedlock.BalsaLockProvider].
@NullMarked
package io.balsa.shedlock;

import org.jspecify.annotations.NullMarked;
