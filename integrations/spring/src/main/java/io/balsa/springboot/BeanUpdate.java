package io.balsa.springboot;

import static java.lang.reflect.Modifier.isStatic;

import org.springframework.beans.BeanUtils;
import org.springframework.util.ReflectionUtils;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// The difference between two instances of a `@ConfigurationProperties` class, which were bound to
/// the old and the new settings.
///
/// Spring's binder only ever sets and adds, so it cannot bring back the default of a deleted
/// property, or remove an entry from a map. Copying the difference does, and leaves alone what the
/// application has set itself.
record BeanUpdate(Object before, Object after) {
    /// Nested objects may refer to their parents.
    private static final int DEPTH_MAX = 8;

    BeanUpdate reversed() {
        return new BeanUpdate(after, before);
    }

    /// Changes the bean through its accessors, so it may be a proxy.
    void applyTo(Object bean) {
        applyTo(bean, DEPTH_MAX);
    }

    @SuppressWarnings("unchecked") // All three come from the same property.
    private void applyTo(Object bean, int depth) {
        if (bean instanceof Map<?, ?> map && after instanceof Map<?, ?> entries) {
            map.keySet().retainAll(entries.keySet());
            ((Map<Object, Object>) map).putAll(entries);
        } else if (bean instanceof Collection<?> list && after instanceof Collection<?> elements) {
            list.clear();
            ((Collection<Object>) list).addAll(elements);
        } else if (depth > 0 && before.getClass() == after.getClass()) {
            ReflectionUtils.doWithFields(
                    after.getClass(),
                    field -> update(bean, field, depth),
                    field -> !isStatic(field.getModifiers()) && field.trySetAccessible());
        }
    }

    private void update(Object bean, Field field, int depth) throws IllegalAccessException {
        var old = field.get(before);
        var value = field.get(after);
        var property = BeanUtils.getPropertyDescriptor(after.getClass(), field.getName());
        if (property == null || Objects.deepEquals(old, value)) {
            return;
        }
        var setter = property.getWriteMethod();
        var getter = property.getReadMethod();
        var held = getter == null ? null : ReflectionUtils.invokeMethod(accessible(getter), bean);
        if (old != null && value != null && held != null && (setter == null || isNested(value))) {
            new BeanUpdate(old, value).applyTo(held, depth - 1);
        } else if (setter != null && property.getPropertyType().isAssignableFrom(field.getType())) {
            ReflectionUtils.invokeMethod(accessible(setter), bean, value);
        }
    }

    private static Method accessible(Method method) {
        ReflectionUtils.makeAccessible(method);
        return method;
    }

    /// A nested bean keeps its identity, because the application may hold on to it. Unlike a value
    /// that is converted from text, it has a constructor without parameters.
    private static boolean isNested(Object value) {
        var type = value.getClass();
        return !type.getName().startsWith("java.")
                && Stream.of(type.getDeclaredConstructors())
                        .anyMatch(constructor -> constructor.getParameterCount() == 0);
    }
}
