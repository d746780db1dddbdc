/// Real members for tests. Start with [TestCluster].
@NullMarked
package io.balsa.testkit;

import org.jspecify.annotations.NullMarked;
