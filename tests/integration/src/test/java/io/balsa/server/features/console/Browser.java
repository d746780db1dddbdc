package io.balsa.server.features.console;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import java.net.URI;
import java.util.Optional;

/// A [Chromium] for all tests of a class. Where none is installed, the tests are skipped.
final class Browser
        implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {
    private Optional<Chromium> chromium = Optional.empty();

    @Override
    public void beforeAll(ExtensionContext context) throws Exception {
        chromium = Chromium.start();
    }

    /// Reports do not count tests that are skipped as a class.
    @Override
    public void beforeEach(ExtensionContext context) {
        assumeTrue(
                chromium.isPresent(),
                "Chromium is not installed, so the console cannot be tested:"
                        + " install Debian's chromium");
    }

    /// See [Chromium#open].
    BrowserPage open(URI target) throws Exception {
        return chromium.orElseThrow().open(target);
    }

    /// Open pages would keep polling and slow down the next test.
    @Override
    public void afterEach(ExtensionContext context) throws Exception {
        if (chromium.isPresent()) {
            chromium.get().closePages();
        }
    }

    @Override
    public void afterAll(ExtensionContext context) throws Exception {
        if (chromium.isPresent()) {
            chromium.get().close();
        }
    }
}
