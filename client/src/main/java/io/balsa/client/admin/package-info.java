/// Cluster administration: membership, leadership and member status. Start with
/// [io.balsa.client.admin.AsyncAdmin].
@NullMarked
package io.balsa.client.admin;

import org.jspecify.annotations.NullMarked;
