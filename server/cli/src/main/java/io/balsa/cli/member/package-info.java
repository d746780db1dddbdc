/// Finds members, sends them requests, and explains failures.
@NullMarked
package io.balsa.cli.member;

import org.jspecify.annotations.NullMarked;
