/// `balsa restore`, and the options that choose a state of a backup.
@NullMarked
package io.balsa.cli.restore;

import org.jspecify.annotations.NullMarked;
