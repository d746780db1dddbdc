/// Applications that embed the Raft library and misuse it. Start with [CarelessApplicationIT].
@NullMarked
package io.balsa.scenarios.library;

import org.jspecify.annotations.NullMarked;
