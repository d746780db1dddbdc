/// Tests of the Java client's recipes, against simulated members.
@NullMarked
package io.balsa.server.recipes;

import org.jspecify.annotations.NullMarked;
