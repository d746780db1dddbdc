package io.balsa.simulator.property.recovery;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.balsa.simulator.property.Property;

import java.util.Base64;
import java.util.regex.Pattern;

/// Balsa never removes the last intact copy of data that is still needed. It searches the bytes on
/// all disks, so it does not matter in which kind of file a value is kept.
public record LastCopiesStay(Disaster disaster) implements Property {
    /// An entry in a file of dropped ones.
    private static final Pattern DROPPED = Pattern.compile(" COMMAND ([A-Za-z0-9+/=]+)\n");

    @Override
    public void check() {
        var all = new StringBuilder();
        for (var member : disaster.cluster().members()) {
            if (!member.hasProcess()) {
                member.disk().powerOn();
            }
            all.append(Disaster.contentOf(member.disk()));
            all.append(Disaster.contentOf(member.storeDisk()));
            var recovery = Disaster.contentOf(member.recoveryDisk());
            all.append(recovery);
            DROPPED.matcher(recovery)
                    .results()
                    .forEach(entry ->
                            all.append(
                                    new String(
                                            Base64.getDecoder().decode(entry.group(1)),
                                            ISO_8859_1)));
        }
        var content = all.toString();
        for (var key : disaster.copies()) {
            if (!content.contains(Disaster.valueOf(key))) {
                disaster.cluster()
                        .world()
                        .fail(getClass(), "no disk has the value of " + key + " any more");
            }
        }
    }
}
