package io.balsa.client;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.reflect.AccessFlag;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/// Reads compiled classes. Methods have names such as `java/lang/Object.wait()V`.
final class Bytecode {
    private Bytecode() {}

    /// All classes of the module that has this one, without tests.
    static List<ClassModel> moduleOf(Class<?> type) throws Exception {
        var place = Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
        if (Files.isDirectory(place)) {
            return below(place);
        }
        try (var jar = FileSystems.newFileSystem(place)) {
            return below(jar.getPath("/"));
        }
    }

    private static List<ClassModel> below(Path directory) throws IOException {
        var classes = new ArrayList<ClassModel>();
        try (var files = Files.walk(directory)) {
            for (var file : files.filter(each -> each.toString().endsWith(".class")).toList()) {
                classes.add(ClassFile.of().parse(file));
            }
        }
        return classes;
    }

    static String name(ClassModel type) {
        return type.thisClass().asInternalName();
    }

    static String name(MethodModel method) {
        return name(method.parent().orElseThrow())
                + "."
                + method.methodName().stringValue()
                + method.methodType().stringValue();
    }

    private static String name(MemberRefEntry used) {
        return used.owner().asInternalName()
                + "."
                + used.name().stringValue()
                + used.type().stringValue();
    }

    /// The methods and fields that a class uses in any way.
    static Stream<String> uses(ClassModel type) {
        return only(MemberRefEntry.class, type.constantPool()).map(Bytecode::name);
    }

    static List<String> calls(MethodModel method) {
        return callsIn(code(method)).toList();
    }

    /// What a method calls while it is `synchronized`, as a whole or in a block.
    static List<String> callsUnderMonitor(MethodModel method) {
        if (method.flags().has(AccessFlag.SYNCHRONIZED)) {
            return calls(method);
        }
        var code = code(method);
        return only(ExceptionCatch.class, code)
                .filter(block ->
                        leavesMonitor(code.subList(at(block.handler(), code), code.size())))
                .map(block -> code.subList(at(block.tryStart(), code), at(block.tryEnd(), code)))
                .flatMap(Bytecode::callsIn)
                .toList();
    }

    /// The handler of a `synchronized` block stores the exception, loads the monitor, and leaves
    /// it.
    private static boolean leavesMonitor(List<CodeElement> handler) {
        return only(Instruction.class, handler)
                .limit(3)
                .anyMatch(MonitorInstruction.class::isInstance);
    }

    private static int at(Label label, List<CodeElement> code) {
        return IntStream.range(0, code.size())
                .filter(i -> code.get(i) instanceof LabelTarget here && here.label().equals(label))
                .findFirst()
                .orElseThrow();
    }

    private static List<CodeElement> code(MethodModel method) {
        return method.code().map(CodeModel::elementList).orElse(List.of());
    }

    private static Stream<String> callsIn(List<CodeElement> code) {
        return only(InvokeInstruction.class, code).map(call -> name(call.method()));
    }

    private static <T> Stream<T> only(Class<T> kind, Iterable<?> all) {
        return StreamSupport.stream(all.spliterator(), false)
                .filter(kind::isInstance)
                .map(kind::cast);
    }
}
