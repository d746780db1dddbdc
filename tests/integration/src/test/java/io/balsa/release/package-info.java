/// Holds this build to the promises of docs/versioning.md. `tests/releases` has a directory for
/// each release, with its interfaces and with data that it has written. `-Drelease.record=VERSION`
/// makes these tests write that directory.
@NullMarked
package io.balsa.release;

import org.jspecify.annotations.NullMarked;
