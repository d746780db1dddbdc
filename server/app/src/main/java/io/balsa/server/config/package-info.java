/// The configuration of a member: a TOML file, overridden by environment variables, overridden by
/// command line options.
///
/// Start with [ServerConfig], the result. [ConfigReader] creates it and reports all errors at once,
/// each with its file and line, variable or option. There is no separate schema: the reader
/// requests every key that exists, and any other key is an error. It also records each effective
/// value with its source ([EffectiveSetting]).
@NullMarked
package io.balsa.server.config;

import org.jspecify.annotations.NullMarked;
