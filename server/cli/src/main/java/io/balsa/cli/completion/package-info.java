/// `balsa completion`: prints shell completion scripts.
@NullMarked
package io.balsa.cli.completion;

import org.jspecify.annotations.NullMarked;
