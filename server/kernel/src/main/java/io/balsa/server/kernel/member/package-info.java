/// Starts the services of a member in order, and stops them.
@NullMarked
package io.balsa.server.kernel.member;

import org.jspecify.annotations.NullMarked;
