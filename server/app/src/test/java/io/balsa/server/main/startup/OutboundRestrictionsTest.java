package io.balsa.server.main.startup;

import static io.balsa.server.main.startup.StartupWarnings.outboundRestrictions;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.tls.TlsFiles;
import io.balsa.tls.TlsPolicy;
import io.balsa.tls.TlsPolicy.AllowedNames;
import io.balsa.tls.TlsPolicy.Protocols;
import io.balsa.tls.TlsPolicy.Verification;

import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.List;

class OutboundRestrictionsTest {
    @Test
    void warnsOfRestrictionsThatInboundConnectionsEscape() {
        var names = new AllowedNames(List.of("member"), List.of());
        var unrestricted = files(Verification.SERVER, AllowedNames.ANY);

        assertThat(outboundRestrictions(files(Verification.SERVER, names))).isPresent();
        assertThat(outboundRestrictions(unrestricted.withRevocations(Path.of("a")))).isPresent();
        assertThat(outboundRestrictions(unrestricted)).isEmpty();
        assertThat(outboundRestrictions(files(Verification.MUTUAL, names))).isEmpty();
    }

    private static TlsFiles files(Verification verification, AllowedNames names) {
        return new TlsFiles(null, null)
                .with(new TlsPolicy(Protocols.DEFAULT, names, verification, true));
    }
}
