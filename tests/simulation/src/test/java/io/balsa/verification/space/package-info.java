/// Full disks: one table, which runs against a member, a host and the server. Start with
/// [FullDiskTest].
@NullMarked
package io.balsa.verification.space;

import org.jspecify.annotations.NullMarked;
