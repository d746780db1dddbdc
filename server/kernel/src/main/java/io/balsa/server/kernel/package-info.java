/// Everything that a member decides, for all APIs, on the clocks, threads and disks that it is
/// given.
///
/// Each package imports only those before it:
///
/// 1. The ground: `runtime` (clocks, threads and memory), `codec`, and `request` (callers,
///    deadlines and admission).
/// 2. The path of a request: `store` reads and writes through Raft, `auth` knows the users, and
///    `membership` the members. Every request passes through `pipeline`, so start there.
/// 3. The other services for clients: `watch`, `lease`, `lock` and `snapshot`.
/// 4. The background: `time`, `space` and `health`.
/// 5. A member's life: `join` serves new members, `member` holds the running services, `lifecycle`
///    decides how a member starts, and `restore` begins a cluster with earlier data.
@NullMarked
package io.balsa.server.kernel;

import org.jspecify.annotations.NullMarked;
