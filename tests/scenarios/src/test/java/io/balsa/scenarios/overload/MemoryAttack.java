package io.balsa.scenarios.overload;

/// Ways to make a member buffer more than its heap holds. [HostileClients] runs them.
enum MemoryAttack {
    /// HTTP requests of 2 MiB without their last byte.
    UNFINISHED_BODIES,
    /// Repeated JSON requests of 2 MB with as many fields as fit.
    MANY_FIELDS,
    /// HTTP reads of the key `large` whose responses are never read.
    UNREAD_RESPONSES,
    /// 20 ranges over all keys per client, on a single gRPC connection that is never read.
    UNREAD_RANGES,
    /// 20 gRPC messages of 2 MiB per connection, none of which is completed.
    UNFINISHED_CALLS,
    /// 1,000 calls per connection that queue for one lock with a long name.
    WAITING_LOCKS,
    /// 1,000 unread watches per connection, of all keys from revision 1, with previous values.
    UNREAD_WATCHES,
    /// 1,000 unread observers of an election per connection.
    UNREAD_LEADERS,
    /// 1,000 unread streams per connection, each with 1,000 renewals of an unknown lease.
    UNREAD_RENEWALS,
    /// 1,000 unread reads of the key `small` per connection.
    UNREAD_VALUES
}
