/// What a member can do without. Each subpackage is one feature, which brings its settings,
/// endpoints, health checks and metrics.
///
/// Nothing imports a feature but the list in `main.FeatureList` and the feature's own command, and
/// no feature imports another. So a feature can be deleted: `scripts/without-features.sh` shows it.
/// Its replicated commands stay in the store, because every member must apply them.
///
/// Start with [Feature].
@NullMarked
package io.balsa.server.features;

import org.jspecify.annotations.NullMarked;
