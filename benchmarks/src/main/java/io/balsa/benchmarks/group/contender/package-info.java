/// What a library implements to be measured: [Contender] or [HostContender].
@NullMarked
package io.balsa.benchmarks.group.contender;

import org.jspecify.annotations.NullMarked;
