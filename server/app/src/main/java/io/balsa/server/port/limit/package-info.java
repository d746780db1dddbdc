/// How the clients of a port share connections ([ConnectionLimit]) and the event loops
/// ([ReadThrottle]), and are charged for memory ([ClientConnection]), so that none can starve
/// another.
///
/// An *owner* is any object that identifies a principal. No state is kept for an owner that holds
/// nothing.
@NullMarked
package io.balsa.server.port.limit;

import org.jspecify.annotations.NullMarked;
