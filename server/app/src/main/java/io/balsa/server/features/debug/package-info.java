/// What a member sends to `balsa debug`. No file may hold a secret or a stored value.
///
/// Start with [DebugFeature]. [DebugRequests] decides who gets the files, and bounds their cost.
@NullMarked
package io.balsa.server.features.debug;

import org.jspecify.annotations.NullMarked;
