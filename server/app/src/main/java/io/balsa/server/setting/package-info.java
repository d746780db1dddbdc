/// What a setting is: its key, its type and its value. The configuration in `main` and each feature
/// declare theirs with these types.
///
/// Start with [Setting].
@NullMarked
package io.balsa.server.setting;

import org.jspecify.annotations.NullMarked;
