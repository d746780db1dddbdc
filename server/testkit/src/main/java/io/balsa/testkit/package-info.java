/// Real members for tests. Start with [TestGroup].
@NullMarked
package io.balsa.testkit;

import org.jspecify.annotations.NullMarked;
