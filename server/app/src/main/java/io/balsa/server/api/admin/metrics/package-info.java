/// Metrics for Prometheus, and the member's state as JSON.
@NullMarked
package io.balsa.server.api.admin.metrics;

import org.jspecify.annotations.NullMarked;
