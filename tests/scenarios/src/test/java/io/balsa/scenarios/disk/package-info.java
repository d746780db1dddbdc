/// Members on real file systems that hang, fill up or become read-only. These tests need root on
/// Linux and loop devices. Start with [FaultyDiskIT].
@NullMarked
package io.balsa.scenarios.disk;

import org.jspecify.annotations.NullMarked;
