/// `balsa serve`: runs one member, from start-up to shutdown.
@NullMarked
package io.balsa.cli.serve;

import org.jspecify.annotations.NullMarked;
