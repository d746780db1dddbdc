/// The API.
@NullMarked
package io.balsa.raft;

import org.jspecify.annotations.NullMarked;
