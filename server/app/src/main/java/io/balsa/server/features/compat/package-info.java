/// HTTP routes for clients written against other Raft key-value servers, one subpackage for each.
@NullMarked
package io.balsa.server.features.compat;

import org.jspecify.annotations.NullMarked;
