/// What the recipes of the Java client promise to applications.
@NullMarked
package io.balsa.simulator.property.recipe;

import org.jspecify.annotations.NullMarked;
