package io.balsa.architecture;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePathScanner;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import javax.tools.ToolProvider;

/// The syntax trees of the Java files in this repository.
final class Syntax {
    /// A method or constructor in the source.
    record Method(String file, MethodTree tree, ClassTree owner) {
        String name() {
            return tree.getName().contentEquals("<init>")
                    ? owner.getSimpleName().toString()
                    : tree.getName().toString();
        }

        boolean isOverride() {
            return tree.getModifiers().getAnnotations().stream()
                    .anyMatch(a -> a.getAnnotationType().toString().equals("Override"));
        }

        @Override
        public String toString() {
            return file + "#" + name();
        }
    }

    /// A class, interface, record or enum in the source.
    record Type(String file, String name) {
        @Override
        public String toString() {
            return file + "#" + name;
        }
    }

    private static final Syntax ALL_SOURCES = parse(SourceTree.withExtension("java"));

    private final List<Method> methods = new ArrayList<>();
    private final List<Type> types = new ArrayList<>();

    private Syntax() {}

    static List<Method> methods() {
        return ALL_SOURCES.methods;
    }

    static List<Type> types() {
        return ALL_SOURCES.types;
    }

    private static Syntax parse(List<Path> paths) {
        var compiler = ToolProvider.getSystemJavaCompiler();
        try (var files = compiler.getStandardFileManager(null, null, UTF_8)) {
            var sources = files.getJavaFileObjectsFromPaths(paths);
            var task =
                    (JavacTask)
                            compiler.getTask(
                                    null, files, null, List.of("-proc:none"), null, sources);

            var syntax = new Syntax();
            for (var unit : task.parse()) {
                syntax.new Collector(unit).scan(unit, null);
            }
            return syntax;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private final class Collector extends TreePathScanner<Void, Void> {
        private final String file;

        Collector(CompilationUnitTree unit) {
            this.file = SourceTree.name(Path.of(unit.getSourceFile().toUri()));
        }

        @Override
        public Void visitClass(ClassTree type, Void unused) {
            types.add(new Type(file, type.getSimpleName().toString()));
            return super.visitClass(type, null);
        }

        @Override
        public Void visitMethod(MethodTree method, Void unused) {
            var owner = (ClassTree) getCurrentPath().getParentPath().getLeaf();
            methods.add(new Method(file, method, owner));
            return super.visitMethod(method, null);
        }
    }
}
