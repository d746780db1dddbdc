package io.balsa.server.telemetry.logging;

import static java.util.Objects.requireNonNull;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.util.DefaultJoranConfigurator;
import ch.qos.logback.core.joran.spi.JoranException;
import ch.qos.logback.core.spi.ContextAwareBase;

/// Logs what an operator needs to the console, in a program that configures no logging of its own.
/// Logback would otherwise show everything that any library says.
///
/// This is no `logback.xml` at the top of the module, because that would win over the configuration
/// of a program with Spring Boot. Logback asks this before it looks for a configuration, so this
/// lets it look first.
public final class UsualLogging extends ContextAwareBase implements Configurator {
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
            addError("the usual configuration cannot be read", broken);
            return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        }
    }
}
