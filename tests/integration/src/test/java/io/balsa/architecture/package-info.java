/// The repository's conventions, enforced as tests. [ModuleDependenciesTest] checks the
/// dependencies between modules. [PureCoreTest] and [SeamsTest] check what the protocol core and
/// the simulated code may use. The others check documents, names and sizes.
@NullMarked
package io.balsa.architecture;

import org.jspecify.annotations.NullMarked;
