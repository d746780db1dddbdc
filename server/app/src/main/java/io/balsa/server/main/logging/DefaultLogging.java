package io.balsa.server.main.logging;

import static java.util.Objects.requireNonNull;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.util.DefaultJoranConfigurator;
import ch.qos.logback.core.joran.spi.JoranException;
import ch.qos.logback.core.spi.ContextAwareBase;

/// Configures console logging suitable for operators, unless the application configures logging
/// itself. Logback's default would print every library's debug output.
///
/// This is not a top-level `logback.xml`, because that would override the configuration of a Spring
/// Boot application. Logback calls this class before it searches for a configuration file, so this
/// class runs that search first.
public final class DefaultLogging extends ContextAwareBase implements Configurator {
    @Override
    public ExecutionStatus configure(LoggerContext context) {
        var own = new DefaultJoranConfigurator();
        own.setContext(context);
        if (own.configure(context) == ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY) {
            return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
        }
        var configurator = new JoranConfigurator();
        configurator.setContext(context);
        try {
            configurator.doConfigure(requireNonNull(getClass().getResource("logback.xml")));
            return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
        } catch (JoranException broken) {
            addError("cannot read the default logging configuration", broken);
            return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        }
    }
}
