package io.balsa.springboot;

import static java.util.concurrent.TimeUnit.SECONDS;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.AutowireCapableBeanFactory;
import org.springframework.boot.context.properties.ConfigurationPropertiesBean;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindingPostProcessor;
import org.springframework.boot.context.properties.ConstructorBound;
import org.springframework.boot.context.properties.bind.BindMethod;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.util.ClassUtils;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Applies changes of imported settings to the application, all or nothing, and closes their
/// clients on shutdown. Thread-safe.
///
/// It first binds and validates a new instance of every affected `@ConfigurationProperties` class,
/// while only its own thread sees the new settings. If all succeed, it changes the environment and
/// the beans with setters. Constructor-bound beans keep their values.
final class SettingsReload implements ApplicationListener<ContextRefreshedEvent>, DisposableBean {
    private static final Logger LOG = LoggerFactory.getLogger(SettingsReload.class);

    private final AbstractApplicationContext context;
    private final List<SettingsSource> sources;
    private volatile @Nullable String error;

    /// Guarded by this.
    private final Map<Recipient, Executor> queues = new HashMap<>();

    private record Recipient(ApplicationListener<?> listener, SettingsSource source) {}

    SettingsReload(AbstractApplicationContext context) {
        this.context = context;
        this.sources =
                context.getEnvironment().getPropertySources().stream()
                        .filter(SettingsSource.class::isInstance)
                        .map(SettingsSource.class::cast)
                        .toList();
    }

    List<SettingsSource> sources() {
        return sources;
    }

    /// Why the latest settings were not applied; empty if they were.
    Optional<String> error() {
        return Optional.ofNullable(error);
    }

    /// Only now are all listeners registered.
    @Override
    @SuppressWarnings("ReferenceEquality") // The events of child contexts arrive too.
    public void onApplicationEvent(ContextRefreshedEvent event) {
        if (event.getApplicationContext() == context) {
            sources.forEach(source -> source.onChange(this::reload));
        }
    }

    private synchronized void reload() {
        var changes = new LinkedHashMap<SettingsSource, Map<String, String>>();
        sources.forEach(source -> changes.put(source, source.latest()));
        changes.entrySet().removeIf(each -> each.getValue().equals(each.getKey().applied()));
        try {
            apply(changes, prepare(changes));
        } catch (RuntimeException invalid) {
            error =
                    invalid.getMessage()
                            + ": "
                            + NestedExceptionUtils.getMostSpecificCause(invalid);
            LOG.warn("invalid settings were not applied: {}", error);
            return;
        }
        error = null;
        changes.forEach(this::publish);
    }

    /// The updates of the beans, by name.
    ///
    /// @throws RuntimeException if a bean cannot be bound to the new settings
    private Map<String, BeanUpdate> prepare(Map<SettingsSource, Map<String, String>> changes) {
        var updates = new LinkedHashMap<String, BeanUpdate>();
        for (var bean : ConfigurationPropertiesBean.getAll(context).values()) {
            if (properties(bean).equals(preview(changes, () -> properties(bean)))) {
                continue;
            }
            if (!isConstructorBound(bean) && needsArguments(bean)) {
                LOG.warn(
                        "{} has no default constructor, so its new settings need a restart",
                        bean.getName());
                continue;
            }
            var after = preview(changes, () -> newInstance(bean));
            if (isConstructorBound(bean)) {
                LOG.warn("{} has no setters, so its new settings need a restart", bean.getName());
            } else {
                updates.put(bean.getName(), new BeanUpdate(newInstance(bean), after));
            }
        }
        return updates;
    }

    private static <T> T preview(
            Map<SettingsSource, Map<String, String>> changes, Supplier<T> work) {
        changes.forEach(SettingsSource::preview);
        try {
            return work.get();
        } finally {
            changes.keySet().forEach(SettingsSource::endPreview);
        }
    }

    /// The properties under a bean's prefix, with their placeholders resolved.
    private Map<String, String> properties(ConfigurationPropertiesBean bean) {
        return Binder.get(context.getEnvironment())
                .bind(bean.getAnnotation().prefix(), Bindable.mapOf(String.class, String.class))
                .orElseGet(Map::of);
    }

    private static boolean isConstructorBound(ConfigurationPropertiesBean bean) {
        return bean.asBindTarget().getBindMethod() == BindMethod.VALUE_OBJECT;
    }

    private Class<?> typeOf(ConfigurationPropertiesBean bean) {
        return ClassUtils.getUserClass(context.getBean(bean.getName()));
    }

    private boolean needsArguments(ConfigurationPropertiesBean bean) {
        return Stream.of(typeOf(bean).getDeclaredConstructors())
                .allMatch(each -> each.getParameterCount() > 0);
    }

    /// Binds as at startup, with the application's converters and validators.
    private Object newInstance(ConfigurationPropertiesBean bean) {
        var type = typeOf(bean);
        var beans = context.getBeanFactory();
        if (isConstructorBound(bean)) {
            return ConstructorBound.from(beans, bean.getName(), type);
        }
        var instance = beans.autowire(type, AutowireCapableBeanFactory.AUTOWIRE_NO, false);
        bind(instance, bean.getName());
        return instance;
    }

    private void bind(Object instance, String name) {
        context.getBean(ConfigurationPropertiesBindingPostProcessor.class)
                .postProcessBeforeInitialization(instance, name);
    }

    /// Rolls back if a running bean rejects what a new one has accepted, as a started pool may.
    private void apply(
            Map<SettingsSource, Map<String, String>> changes, Map<String, BeanUpdate> updates) {
        var begun = new LinkedHashMap<String, BeanUpdate>();
        try {
            updates.forEach((name, update) -> {
                begun.put(name, update);
                preview(changes, () -> update(name, update));
            });
        } catch (RuntimeException rejected) {
            begun.forEach((name, update) -> {
                try {
                    update(name, update.reversed());
                } catch (RuntimeException again) {
                    rejected.addSuppressed(again);
                }
            });
            throw rejected;
        }
        changes.forEach(SettingsSource::apply);
    }

    /// The binder also reaches properties that have no field of their name.
    private Object update(String name, BeanUpdate update) {
        var bean = context.getBean(name);
        update.applyTo(bean);
        bind(bean, name);
        return bean;
    }

    private void publish(SettingsSource source, Map<String, String> settings) {
        var event = new SettingsChangedEvent(source, settings);
        for (var listener : EventListeners.of(context, event)) {
            queues.computeIfAbsent(new Recipient(listener, source), any -> newQueue())
                    .execute(() -> EventListeners.call(listener, event));
        }
    }

    /// A listener that blocks delays nothing else, and then skips to the latest event.
    private static Executor newQueue() {
        return new ThreadPoolExecutor(
                0,
                1,
                1,
                SECONDS,
                new ArrayBlockingQueue<>(1),
                task -> {
                    var thread = new Thread(task, "balsa-settings-listener");
                    thread.setDaemon(true);
                    return thread;
                },
                new ThreadPoolExecutor.DiscardOldestPolicy());
    }

    @Override
    public void destroy() {
        sources.forEach(SettingsSource::close);
    }
}
