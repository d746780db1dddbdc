package io.balsa.embedded.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.BalsaClient;
import io.balsa.client.CallFailure;
import io.balsa.embedded.EmbeddedMember;
import io.balsa.embedded.MemberOptions;

import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.InjectionPoint;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.Map;

/// The classes in docs/use/quarkus.md are those of this package. They work in a container for CDI,
/// the standard that Quarkus follows.
class QuarkusGuideIT {
    /// Replaces `application.properties`. The container subclasses it.
    static class Settings implements Extension {
        private final Map<String, String> values;

        Settings() {
            this(Map.of());
        }

        Settings(Map<String, String> values) {
            this.values = values;
        }

        String value(String name) {
            return values.getOrDefault(name, "");
        }
    }

    static final class SettingsProducer {
        @Produces
        @ConfigProperty
        static String value(InjectionPoint point, Settings settings) {
            return settings.value(point.getAnnotated().getAnnotation(ConfigProperty.class).name());
        }
    }

    private static SeContainer application(Class<?> producer, Map<String, String> settings) {
        return SeContainerInitializer.newInstance()
                .disableDiscovery()
                .addExtensions(new Settings(settings))
                .addBeanClasses(SettingsProducer.class, Reports.class, producer)
                .initialize();
    }

    @Test
    void anApplicationHasAClient(@TempDir Path directory) throws Exception {
        var options = MemberOptions.standalone(directory).withClientPort("127.0.0.1:0");
        try (var member = EmbeddedMember.start(options)) {
            var members = Map.of("balsa.members", member.endpoint().orElseThrow());
            BalsaClient client;
            try (var application = application(ClientProducer.class, members)) {
                client = application.select(BalsaClient.class).get();
                assertThat(application.select(Reports.class).get().write("7 sold")).isTrue();
            }

            assertThat(member.client().keys().text("report/latest")).contains("7 sold");
            assertThatThrownBy(() -> client.keys().text("report/latest"))
                    .isInstanceOf(CallFailure.class)
                    .hasMessageContaining("closed");
        }
    }

    @Test
    void anApplicationEmbedsAMember(@TempDir Path directory) throws Exception {
        try (var application =
                application(MemberProducer.class, Map.of("shop.data", "" + directory))) {
            assertThat(application.select(Reports.class).get().write("8 sold")).isTrue();
        }

        // The application has stopped its member, so another one can use the directory.
        try (var member = EmbeddedMember.start(directory)) {
            assertThat(member.client().keys().text("report/latest")).contains("8 sold");
        }
    }
}
