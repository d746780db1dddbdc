/// `balsa simulate`.
@NullMarked
package io.balsa.cli.simulate;

import org.jspecify.annotations.NullMarked;
