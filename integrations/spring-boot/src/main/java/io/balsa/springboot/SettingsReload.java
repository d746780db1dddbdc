package io.balsa.springboot;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.context.properties.ConfigurationPropertiesBean;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindingPostProcessor;
import org.springframework.context.ConfigurableApplicationContext;

import java.util.List;
import java.util.Map;

/// Propagates changes of imported settings to the application, and closes their clients on
/// shutdown.
///
/// `@ConfigurationProperties` beans with setters are rebound. Constructor-bound beans keep their
/// values.
final class SettingsReload implements SmartInitializingSingleton, DisposableBean {
    private static final Logger LOG = LoggerFactory.getLogger(SettingsReload.class);

    private final ConfigurableApplicationContext context;

    SettingsReload(ConfigurableApplicationContext context) {
        this.context = context;
    }

    private List<SettingsSource> sources() {
        return context.getEnvironment().getPropertySources().stream()
                .filter(SettingsSource.class::isInstance)
                .map(SettingsSource.class::cast)
                .toList();
    }

    @Override
    public void afterSingletonsInstantiated() {
        for (var source : sources()) {
            source.onChange(settings -> reload(source, settings));
        }
    }

    private synchronized void reload(SettingsSource source, Map<String, String> settings) {
        var binder = context.getBean(ConfigurationPropertiesBindingPostProcessor.class);
        for (var name : ConfigurationPropertiesBean.getAll(context).keySet()) {
            try {
                binder.postProcessBeforeInitialization(context.getBean(name), name);
            } catch (RuntimeException wrong) {
                LOG.warn("{} keeps its settings: {}", name, wrong.getMessage());
            }
        }
        context.publishEvent(new SettingsChangedEvent(source, settings));
    }

    @Override
    public void destroy() {
        sources().forEach(SettingsSource::close);
    }
}
