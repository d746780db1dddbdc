package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import com.sun.jdi.ArrayReference;
import com.sun.jdi.Bootstrap;
import com.sun.jdi.ClassObjectReference;
import com.sun.jdi.IncompatibleThreadStateException;
import com.sun.jdi.ObjectReference;
import com.sun.jdi.StackFrame;
import com.sun.jdi.StringReference;
import com.sun.jdi.Value;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.VMDisconnectEvent;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/// Runs a class under the Java debugger and records its reflective lookups, as GraalVM's tracing
/// agent does. Each lookup becomes an entry of `reflect-config.json`.
final class ReflectionTrace {
    private static final Map<String, String> LOOKUPS =
            Map.of(
                    "java.lang.Class",
                    "forName|get(Declared)?(Field|Method|Constructor)s?|getResource.*",
                    "java.lang.ClassLoader",
                    "get(System)?Resource.*",
                    "java.lang.invoke.MethodHandles$Lookup",
                    "find(Static|Virtual|(Static)?VarHandle)");

    private final Predicate<String> callers;
    private final SortedSet<String> entries = new TreeSet<>();

    private ReflectionTrace(Predicate<String> callers) {
        this.callers = callers;
    }

    /// @param main the class and its arguments
    /// @param callers the classes whose lookups count
    static SortedSet<String> of(String classPath, String main, Predicate<String> callers)
            throws Exception {
        var connector = Bootstrap.virtualMachineManager().defaultConnector();
        var arguments = connector.defaultArguments();
        Map.of("options", "-XX:TieredStopAtLevel=1 -cp \"%s\"".formatted(classPath), "main", main)
                .forEach((name, value) -> requireNonNull(arguments.get(name)).setValue(value));
        var program = connector.launch(arguments);
        try {
            var trace = new ReflectionTrace(callers);
            trace.follow(program);
            var errors =
                    new String(
                            program.process().getErrorStream().readAllBytes(),
                            StandardCharsets.UTF_8);
            assertThat(program.process().waitFor()).as(errors).isZero();
            return trace.entries;
        } finally {
            program.process().destroyForcibly();
        }
    }

    private void follow(VirtualMachine program) throws Exception {
        LOOKUPS.forEach((type, names) ->
                program.classesByName(type).getFirst().methods().stream()
                        .filter(method -> method.isPublic() && method.name().matches(names))
                        .forEach(method ->
                                program.eventRequestManager()
                                        .createBreakpointRequest(method.location())
                                        .enable()));
        while (true) {
            var events = program.eventQueue().remove();
            for (var event : events) {
                if (event instanceof BreakpointEvent lookup) {
                    record(lookup);
                } else if (event instanceof VMDisconnectEvent) {
                    return;
                }
            }
            events.resume();
        }
    }

    /// The updaters of fields look them up for their callers.
    private void record(BreakpointEvent lookup) throws IncompatibleThreadStateException {
        var frames = lookup.thread().frames();
        frames.stream()
                .skip(1)
                .map(frame -> frame.location().declaringType().name())
                .filter(type -> !type.startsWith("java.util.concurrent.atomic."))
                .findFirst()
                .filter(callers)
                .ifPresent(caller ->
                        entries.add(
                                "{%s,\"condition\":{\"typeReachable\":\"%s\"}}"
                                        .formatted(found(frames.getFirst()), caller)));
    }

    private static String found(StackFrame lookup) {
        var method = lookup.location().method().name();
        var values = new ArrayList<>(lookup.getArgumentValues());
        if (method.equals("forName") || method.contains("Resource")) {
            var name = values.stream().filter(StringReference.class::isInstance).findFirst();
            return "\"%s\":%s"
                    .formatted(
                            method.equals("forName") ? "name" : "resource",
                            quoted(name.orElseThrow()));
        }
        var type = method.startsWith("find") ? values.removeFirst() : lookup.thisObject();
        return "\"name\":%s,%s".formatted(quoted(type), member(method, values));
    }

    private static String member(String method, List<Value> values) {
        if (method.endsWith("s")) {
            return "\"all%s%s\":true"
                    .formatted(method.contains("Declared") ? "" : "Public", method.substring(3));
        }
        if (method.endsWith("Field") || method.endsWith("VarHandle")) {
            return "\"fields\":[{\"name\":%s}]".formatted(quoted(values.getFirst()));
        }
        var name = method.endsWith("Constructor") ? "\"<init>\"" : quoted(values.getFirst());
        return "\"methods\":[{\"name\":%s,\"parameterTypes\":[%s]}]"
                .formatted(name, parameters(values.getLast()));
    }

    /// @param types an array of classes, a `MethodType`, or null for none
    private static String parameters(@Nullable Value types) {
        return switch (types) {
            case ArrayReference array ->
                    array.getValues().stream().map(ReflectionTrace::quoted).collect(joining(","));
            case ObjectReference type ->
                    parameters(type.getValue(type.referenceType().fieldByName("ptypes")));
            case null, default -> "";
        };
    }

    private static String quoted(Value name) {
        return '"'
                + (name instanceof ClassObjectReference type
                        ? type.reflectedType().name()
                        : ((StringReference) name).value())
                + '"';
    }
}
