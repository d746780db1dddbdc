/// `balsa completion`: prints scripts for completion in a shell.
@NullMarked
package io.balsa.cli.completion;

import org.jspecify.annotations.NullMarked;
