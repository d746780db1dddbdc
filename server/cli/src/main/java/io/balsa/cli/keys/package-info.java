/// `balsa put`, `get`, `del` and `txn`: single requests, each applied once.
@NullMarked
package io.balsa.cli.keys;

import org.jspecify.annotations.NullMarked;
