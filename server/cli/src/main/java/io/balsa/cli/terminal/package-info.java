/// Output of commands: exit codes, failures, tables, JSON, progress.
@NullMarked
package io.balsa.cli.terminal;

import org.jspecify.annotations.NullMarked;
