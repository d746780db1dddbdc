package io.balsa.server.features.console;

import static io.balsa.server.setting.SettingType.choice;

import io.balsa.server.api.binding.HttpApi;
import io.balsa.server.features.Feature;
import io.balsa.server.features.FeatureContext;
import io.balsa.server.features.RunningFeature;
import io.balsa.server.features.console.ConsoleRoutes.ConsoleMode;
import io.balsa.server.setting.Setting;

import java.util.List;

/// The web console.
public final class ConsoleFeature implements Feature {
    public static final Setting<ConsoleMode> MODE =
            new Setting<>(
                            "console.mode",
                            choice(ConsoleMode.class),
                            "The [web console](../use/console.md): `on`, `read-only` or `off`.")
                    .or("on");

    private static final String ENDPOINTS =
            """
            GET /                 PUBLIC     LOCAL   MONITORING      NONE
            GET /console          PUBLIC     LOCAL   MONITORING      NONE
            GET /console/{+file}  PUBLIC     LOCAL   MONITORING      NONE
            POST /console/toml    USER       LOCAL   RANGE           NONE
            """;

    @Override
    public List<Setting<?>> settings() {
        return List.of(MODE);
    }

    @Override
    public String endpoints() {
        return ENDPOINTS;
    }

    @Override
    public RunningFeature start(FeatureContext member) {
        var self = member.self();
        var settings =
                new ConsoleRoutes.Settings(member.settings().get(MODE), self.cluster(), self.id());
        return new RunningFeature() {
            @Override
            public void addRoutes(HttpApi api) {
                ConsoleRoutes.addTo(api, settings, member.kernel().runtime().background());
            }
        };
    }
}
