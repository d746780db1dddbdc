/// Users and permissions that change, and clients that attempt what they may not do.
@NullMarked
package io.balsa.simulator.workload.users;

import org.jspecify.annotations.NullMarked;
