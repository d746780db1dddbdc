/// `balsa help` and `balsa version`.
@NullMarked
package io.balsa.cli.help;

import org.jspecify.annotations.NullMarked;
