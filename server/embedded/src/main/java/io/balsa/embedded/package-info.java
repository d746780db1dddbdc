/// A member inside a Java program: start with [io.balsa.embedded.EmbeddedMember].
@NullMarked
package io.balsa.embedded;

import org.jspecify.annotations.NullMarked;
