/// The configuration and the wiring of a member. Nothing in the server imports it.
///
/// [FeatureList] lists the features. `startup.Wiring` starts the kernel, the features and the APIs,
/// in one list. `config` reads the settings. `process` has the real clocks, threads and files, and
/// `logging` the format of the log.
@NullMarked
package io.balsa.server.main;

import org.jspecify.annotations.NullMarked;
