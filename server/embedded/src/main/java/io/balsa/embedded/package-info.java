/// A member embedded in a Java application: start with [io.balsa.embedded.EmbeddedMember].
@NullMarked
package io.balsa.embedded;

import org.jspecify.annotations.NullMarked;
