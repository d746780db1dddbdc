/// The protocol-independent part of a member: everything that it decides about a request.
///
/// Start with `pipeline`, which every request passes through. It relies on `auth` and `admission`,
/// and executes requests through `store`, `membership`, `lease`, `lock` and `watch`. `compaction`,
/// `quota`, `upkeep`, `time`, `backup` and `health` run in the background. `request` and `codec`
/// hold the types that they share.
///
/// Nothing here imports the server's other packages.
@NullMarked
package io.balsa.server.kernel;

import org.jspecify.annotations.NullMarked;
