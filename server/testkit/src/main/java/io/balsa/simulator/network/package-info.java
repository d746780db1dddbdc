/// The network between simulated clients and members: gRPC calls without sockets.
@NullMarked
package io.balsa.simulator.network;

import org.jspecify.annotations.NullMarked;
