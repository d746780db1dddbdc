/// Micrometer metrics for the client: see [io.balsa.micrometer.ClientMeters].
@NullMarked
package io.balsa.micrometer;

import org.jspecify.annotations.NullMarked;
