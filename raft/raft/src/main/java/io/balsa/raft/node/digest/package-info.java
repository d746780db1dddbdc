/// Checksums of payloads and digests of applied entries.
@NullMarked
package io.balsa.raft.node.digest;

import org.jspecify.annotations.NullMarked;
