/// A key-value store whose keys are hashed over many Raft groups. Start with [ShardedStore].
@NullMarked
package io.balsa.examples.sharded;

import org.jspecify.annotations.NullMarked;
