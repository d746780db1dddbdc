package io.balsa.raft.peer;

/// A socket on which a transport accepts other members.
///
/// @param isUnix whether it is a Unix domain socket: the file `host:port` in the working directory
/// @param isTls whether connections must use the transport's credentials
public record PeerListener(PeerAddress address, boolean isUnix, boolean isTls) {}
