package io.balsa.scenarios.deploy;

import io.balsa.server.main.config.ConfigException;
import io.balsa.server.main.config.ConfigReader;
import io.balsa.server.main.config.Overrides;
import io.balsa.server.main.config.ServerConfig;

import java.util.Map;
import java.util.TreeMap;

/// The configuration of the container image.
record ContainerImage(YamlNode config) {
    static ContainerImage ofTheRepository() {
        return new ContainerImage(YamlNode.documents("image/config.json").getFirst());
    }

    /// The environment variables of the image.
    Map<String, String> variables() {
        var variables = new TreeMap<String, String>();
        for (var assignment : config.at("Env").items()) {
            var parts = assignment.text().split("=", 2);
            variables.put(parts[0], parts[1]);
        }
        return variables;
    }

    /// The configuration of a member in a container with these additional variables.
    ///
    /// @throws ConfigException if the configuration is invalid
    ServerConfig member(Map<String, String> variables) throws ConfigException {
        var all = variables();
        all.putAll(variables);
        return ConfigReader.read(null, Overrides.none().variables(all));
    }
}
