package io.balsa.server.main.logging;

import ch.qos.logback.classic.pattern.ThrowableProxyConverter;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.StackTraceElementProxy;

import io.balsa.base.text.PrintableText;

import org.jspecify.annotations.Nullable;

/// Formats a stack trace so that each message stays on its line.
public final class PrintableExceptionConverter extends ThrowableProxyConverter {
    @Override
    protected String throwableProxyToString(IThrowableProxy failure) {
        return super.throwableProxyToString(new Printable(failure));
    }

    private record Printable(IThrowableProxy failure) implements IThrowableProxy {
        private static @Nullable Printable of(@Nullable IThrowableProxy failure) {
            return failure == null ? null : new Printable(failure);
        }

        @Override
        public @Nullable String getMessage() {
            var message = failure.getMessage();
            return message == null ? null : PrintableText.of(message);
        }

        @Override
        public @Nullable String getOverridingMessage() {
            var message = failure.getOverridingMessage();
            return message == null ? null : PrintableText.of(message);
        }

        @Override
        public String getClassName() {
            return failure.getClassName();
        }

        @Override
        public StackTraceElementProxy[] getStackTraceElementProxyArray() {
            return failure.getStackTraceElementProxyArray();
        }

        @Override
        public int getCommonFrames() {
            return failure.getCommonFrames();
        }

        @Override
        public @Nullable IThrowableProxy getCause() {
            return of(failure.getCause());
        }

        @Override
        public IThrowableProxy[] getSuppressed() {
            var suppressed = failure.getSuppressed();
            var printable = new IThrowableProxy[suppressed.length];
            for (var at = 0; at < suppressed.length; at++) {
                printable[at] = new Printable(suppressed[at]);
            }
            return printable;
        }

        @Override
        public boolean isCyclic() {
            return failure.isCyclic();
        }
    }
}
