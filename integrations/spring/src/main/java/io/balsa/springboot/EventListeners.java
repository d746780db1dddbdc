package io.balsa.springboot;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.ResolvableType;

import java.util.Collection;

/// An application's event listeners, one by one. Spring calls them in a loop, where one that throws
/// or blocks keeps the event from the rest.
final class EventListeners extends SimpleApplicationEventMulticaster {
    private static final Logger LOG = LoggerFactory.getLogger(EventListeners.class);

    private EventListeners() {}

    /// The listeners for an event, in Spring's order.
    static Collection<ApplicationListener<?>> of(
            AbstractApplicationContext context, ApplicationEvent event) {
        var all = new EventListeners();
        context.getApplicationListeners().forEach(all::addApplicationListener);
        all.setBeanFactory(context.getBeanFactory()); // Lazy beans may not exist yet.
        for (var name : context.getBeanNamesForType(ApplicationListener.class, true, false)) {
            all.addApplicationListenerBean(name);
        }
        return all.getApplicationListeners(event, ResolvableType.forInstance(event));
    }

    /// Calls a listener, and logs its failure.
    static void call(ApplicationListener<?> listener, ApplicationEvent event) {
        try {
            new EventListeners().invokeListener(listener, event);
        } catch (RuntimeException | Error failure) {
            LOG.warn("a listener of {} failed", event.getClass().getSimpleName(), failure);
        }
    }
}
