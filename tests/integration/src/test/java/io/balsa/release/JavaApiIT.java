package io.balsa.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.tdk.signaturetest.Setup;
import com.sun.tdk.signaturetest.SignatureTest;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeModel;
import java.lang.classfile.FieldTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.attribute.RecordAttribute;
import java.lang.classfile.attribute.RuntimeVisibleTypeAnnotationsAttribute;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Programs that use the Java API of the last release still compile and run, according to SigTest,
/// the signature test of the JDK and of Jakarta EE.
class JavaApiIT {
    private static final String SIGNATURES = "java-api.sig";
    private static final String FOR_THE_SERVER = "io.balsa.raft.rocksdb.RocksLogFiles";
    private static final List<String> PACKAGES =
            List.of(
                    "io.balsa.raft",
                    "io.balsa.raft.model",
                    "io.balsa.raft.spi",
                    "io.balsa.base",
                    "io.balsa.raft.data",
                    "io.balsa.raft.managed",
                    "io.balsa.raft.metrics",
                    "io.balsa.raft.peer",
                    "io.balsa.raft.micrometer",
                    "io.balsa.raft.rocksdb",
                    "io.balsa.client",
                    "io.balsa.client.admin",
                    "io.balsa.client.recipes",
                    "io.balsa.client.users",
                    "io.balsa.embedded",
                    "io.balsa.junit",
                    "io.balsa.micrometer",
                    "io.balsa.shedlock",
                    "io.balsa.spring",
                    "io.balsa.springboot",
                    "io.balsa.vertx");

    /// SigTest cannot parse type annotations, and would skip every class with a `@Nullable`.
    private static final ClassTransform SIGNATURES_ONLY =
            ClassTransform.dropping(part ->
                            part instanceof RuntimeVisibleTypeAnnotationsAttribute
                                    || part instanceof RecordAttribute)
                    .andThen(
                            ClassTransform.transformingFields(
                                    FieldTransform.dropping(part ->
                                            part
                                                    instanceof
                                                    RuntimeVisibleTypeAnnotationsAttribute)))
                    .andThen(
                            ClassTransform.transformingMethods(
                                    MethodTransform.dropping(part ->
                                            part instanceof RuntimeVisibleTypeAnnotationsAttribute
                                                    || part instanceof CodeModel)));

    private static final List<JavaClass> API = new ArrayList<>();

    @TempDir private Path classes;

    @BeforeAll
    static void findTheApi() {
        new ClassFileImporter()
                .withImportOption(location -> !location.contains("/test-classes/"))
                .withImportOption(location -> !location.contains("-tests.jar"))
                .withImportOption(location -> !location.contains("/deploy/shaded-"))
                .withImportOption(location ->
                        PACKAGES.stream()
                                .anyMatch(name ->
                                        location.matches(Pattern.compile(".*/" + name + "/[^/]+"))))
                .importPackages("io.balsa")
                .forEach(API::add);
        assertThat(API).extracting(JavaClass::getPackageName).containsAll(PACKAGES);
    }

    @Test
    void isCompatibleWithTheLastRelease() throws Exception {
        writeClasses();
        var recorded = Release.toRecord();
        if (recorded.isPresent()) {
            record(recorded.get());
        }

        var result = compare();

        assertThat(result.output()).contains("STATUS:Passed");
    }

    @Test
    void theCheckNoticesARemovedMethodAndANewAbstractOne() throws Exception {
        writeClasses();
        change(
                "io.balsa.client.Bytes",
                ClassTransform.dropping(part ->
                        part instanceof MethodModel method
                                && method.methodName().equalsString("text")));
        change(
                "io.balsa.raft.spi.LogStore",
                ClassTransform.endHandler(type ->
                        type.withMethod(
                                "flush",
                                ConstantDescs.MTD_void,
                                ClassFile.ACC_PUBLIC | ClassFile.ACC_ABSTRACT,
                                _ -> {})));

        assertThat(compare().output())
                .contains("STATUS:Failed", "Bytes.text()", "LogStore.flush()");
    }

    private void record(Release release) throws Exception {
        var file = release.file(SIGNATURES);
        var result = run(Setup.class, file, "-ApiVersion", release.version());
        assertThat(result.output()).contains("STATUS:Passed");
        // Without the names of private fields and classes.
        Files.write(
                file,
                Files.readAllLines(file).stream()
                        .filter(line -> !line.matches("(hfds|hcls) .*"))
                        .toList());
    }

    private Tool compare() throws Exception {
        return run(
                SignatureTest.class,
                Release.latest().file(SIGNATURES),
                "-Backward",
                "-Mode",
                "src");
    }

    private Tool run(Class<?> main, Path signatures, String... options) throws Exception {
        var command = Tool.java(main);
        command.addAll(
                List.of(
                        "-Static",
                        "-BootCp",
                        "-IgnoreJDKClass",
                        "-Exclude",
                        FOR_THE_SERVER,
                        "-Classpath",
                        "" + classes,
                        "-FileName",
                        "" + signatures));
        command.addAll(List.of(options));
        PACKAGES.forEach(name -> command.addAll(List.of("-PackageWithoutSubpackages", name)));
        var result = Tool.run(command);
        assertThat(result.output()).doesNotContain("ClassFormatError");
        return result;
    }

    /// What the API inherits from frameworks is not ours to keep, so those types are empty here.
    private void writeClasses() throws IOException {
        for (var type : API) {
            for (var used : type.getDirectDependenciesFromSelf()) {
                var other = used.getTargetClass().getBaseComponentType();
                if (!other.isPrimitive()
                        && !other.getName().startsWith("java.")
                        && !Files.exists(fileOf(other.getName()))) {
                    write(
                            other.getName(),
                            ClassFile.of()
                                    .build(
                                            ClassDesc.of(other.getName()),
                                            empty -> empty.withFlags(ClassFile.ACC_PUBLIC)));
                }
            }
            try (var in = type.getSource().orElseThrow().getUri().toURL().openStream()) {
                write(type.getName(), in.readAllBytes());
            }
            change(type.getName(), SIGNATURES_ONLY);
        }
    }

    private void change(String name, ClassTransform change) throws IOException {
        write(name, ClassFile.of().transformClass(ClassFile.of().parse(fileOf(name)), change));
    }

    private void write(String name, byte[] bytes) throws IOException {
        Files.createDirectories(fileOf(name).getParent());
        Files.write(fileOf(name), bytes);
    }

    private Path fileOf(String name) {
        return classes.resolve(name.replace('.', '/') + ".class");
    }
}
