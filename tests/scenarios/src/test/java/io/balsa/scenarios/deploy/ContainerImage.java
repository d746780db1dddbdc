package io.balsa.scenarios.deploy;

import io.balsa.server.config.ConfigException;
import io.balsa.server.config.ConfigReader;
import io.balsa.server.config.Overrides;
import io.balsa.server.config.ServerConfig;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// The content of `deploy/Dockerfile`.
record ContainerImage(String dockerfile) {
    private static final Pattern VARIABLE = Pattern.compile("(BALSA_[A-Z_]+)=(\\S+)");

    static ContainerImage ofTheRepository() {
        try {
            return new ContainerImage(Files.readString(YamlNode.DEPLOY.resolve("Dockerfile")));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /// The environment variables of the image.
    Map<String, String> variables() {
        var variables = new TreeMap<String, String>();
        VARIABLE.matcher(instruction("ENV"))
                .results()
                .forEach(found -> variables.put(found.group(1), found.group(2)));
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

    /// The arguments of the last instruction with this name, which may span several lines.
    String instruction(String name) {
        var pattern = Pattern.compile("(?m)^" + name + " ((?:.*\\\\\\n)*.*)$");
        return pattern.matcher(dockerfile)
                .results()
                .map(found -> found.group(1))
                .reduce((_, last) -> last)
                .orElseThrow(() -> new AssertionError("the image has no " + name))
                .replace("\\\n", " ");
    }

    /// The exposed ports.
    List<Integer> ports() {
        return List.of(instruction("EXPOSE").split(" ", -1)).stream()
                .map(Integer::valueOf)
                .toList();
    }
}
