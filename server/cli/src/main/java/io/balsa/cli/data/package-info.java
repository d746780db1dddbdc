/// `balsa data`: inspects the data directory of a stopped member.
@NullMarked
package io.balsa.cli.data;

import org.jspecify.annotations.NullMarked;
