/// Golden traces of the server: stories of transactions, watches and the life cycle.
@NullMarked
package io.balsa.server.traces;

import org.jspecify.annotations.NullMarked;
