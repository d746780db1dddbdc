/// Configuration on the command line, and `balsa config`, which shows the values in effect.
@NullMarked
package io.balsa.cli.config;

import org.jspecify.annotations.NullMarked;
