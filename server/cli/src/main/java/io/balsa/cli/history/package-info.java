/// The past of keys, and whole prefixes: `history`, `revert`, `export` and `import`.
@NullMarked
package io.balsa.cli.history;

import org.jspecify.annotations.NullMarked;
