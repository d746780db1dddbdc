/// A counter that a group of processes replicates: the smallest possible example.
@NullMarked
package io.balsa.examples.counter;

import org.jspecify.annotations.NullMarked;
