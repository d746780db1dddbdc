/// The configuration of a member: a TOML file, overridden by environment variables, overridden by
/// command line options.
///
/// Start with [ServerConfig], the result. [ConfigReader] creates it, and reports all mistakes at
/// once with their file and line, variable or option. There is no separate list of keys: the reader
/// requests every key that exists, and any other key is a mistake. It also records each value in
/// effect with its source ([EffectiveSetting]).
@NullMarked
package io.balsa.server.config;

import org.jspecify.annotations.NullMarked;
