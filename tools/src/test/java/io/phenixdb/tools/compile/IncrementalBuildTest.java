package io.phenixdb.tools.compile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.tools.project.SourceSet;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IncrementalBuildTest {
  @TempDir private Path folder;
  private SourceSet library;
  private SourceSet program;

  @BeforeEach
  void describe() {
    library = set("library");
    program = set("program", library.output());
  }

  private SourceSet set(String name, Path... used) {
    Path root = folder.resolve(name);
    List<Path> classPath = new ArrayList<>(List.of(root.resolve("target/classes")));
    classPath.addAll(List.of(used));
    return new SourceSet(
        name,
        List.of(root.resolve("java")),
        List.of(root.resolve("resources")),
        classPath.getFirst(),
        classPath,
        List.of());
  }

  /** The file system's clock is coarser than the JVM's, by which classes are dated. */
  private static Path write(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    return Files.setLastModifiedTime(Files.writeString(file, text), FileTime.from(Instant.now()));
  }

  private static Path write(SourceSet set, String name, String source) throws IOException {
    return write(
        set.sourceRoots().getFirst().resolve("p/" + name + ".java"), "package p; " + source);
  }

  private List<String> build(SourceSet wanted) {
    List<String> runs = new ArrayList<>();
    new IncrementalBuild(List.of(library, program), runs::add).compile(List.of(wanted));
    return runs;
  }

  private Object answer() throws Exception {
    URL[] path = {program.output().toUri().toURL(), library.output().toUri().toURL()};
    try (URLClassLoader loader = new URLClassLoader(path)) {
      return loader.loadClass("p.User").getMethod("answer").invoke(null);
    }
  }

  private void user(String expression) throws IOException {
    write(
        program,
        "User",
        "public class User { public static Object answer() { return " + expression + "; } }");
    write(program, "Bystander", "class Bystander {}");
  }

  @Test
  void aChangedBodyOrPrivateMemberCompilesOneFile() throws Exception {
    write(library, "A", "class A { static int get() { return 1; } }");
    user("A.get()");
    assertEquals(List.of("compiling 1 of library", "compiling 2 of program"), build(program));
    assertEquals(List.of(), build(program));
    write(
        library,
        "A",
        "class A { private static int two = 2; static int get() { Runnable r = () -> {}; return two; } }");
    assertEquals(List.of("compiling 1 of library"), build(program));
    assertEquals(2, answer());
  }

  @Test
  void anInlinedConstantReachesItsUsersThroughOtherConstantsAndLaterBuilds() throws Exception {
    write(library, "A", "class A { static final int ONE = 1; }");
    write(library, "B", "class B { static final int NEXT = A.ONE + 1; }");
    user("B.NEXT");
    build(program);
    write(library, "A", "class A { static final int ONE = 5; }");
    assertEquals(List.of("compiling 1 of library", "compiling 1 of library"), build(library));
    assertEquals(List.of("compiling 1 of program"), build(program));
    assertEquals(6, answer());
  }

  @Test
  void anInheritedSignatureReachesTheUsersOfASubclass() throws Exception {
    write(library, "A", "class A { int get() { return 1; } }");
    write(library, "B", "class B extends A {}");
    user("new B().get()");
    build(program);
    write(library, "A", "class A { long get() { return 2; } }");
    build(program);
    assertEquals(2L, answer());
  }

  @Test
  void aNewCaseBelowASealedTypeBreaksAnExhaustiveSwitch() throws Exception {
    write(library, "A", "sealed interface A permits B { static A get() { return new X(); } }");
    write(library, "B", "sealed interface B extends A permits X {}");
    write(library, "X", "record X() implements B {}");
    user("switch (A.get()) { case X x -> 1; }");
    build(program);
    write(library, "B", "sealed interface B extends A permits X, Y {} record Y() implements B {}");
    assertThrows(CompilationException.class, () -> build(program));
  }

  @Test
  void aDeletedSourceLosesItsClassesAndItsUsersFailUntilTheyAreMended() throws Exception {
    Path source =
        write(library, "A", "class A { static class B {} } class C { static int one = 1; }");
    user("C.one");
    build(program);
    Files.delete(source);
    for (int attempt = 0; attempt < 2; attempt++) {
      assertTrue(
          assertThrows(CompilationException.class, () -> build(program))
              .getMessage()
              .contains("User.java"));
    }
    assertEquals(Set.of(), library.classes().keySet());
    user("3");
    build(program);
    assertEquals(3, answer());
  }

  @Test
  void aSignatureThatAnotherCompilerHasChangedAlsoReachesItsUsers() throws Exception {
    write(library, "A", "class A { static final int ONE = 1; }");
    user("A.ONE");
    build(program);
    Path source = write(library, "A", "class A { static final int ONE = 9; }");
    assertEquals(
        0,
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-d", library.output().toString(), source.toString()));
    Files.setLastModifiedTime(library.classFile("p/A"), FileTime.from(Instant.now()));
    assertEquals(List.of("compiling 1 of program"), build(program));
    assertEquals(9, answer());
  }

  @Test
  void aSourceFromTheFutureIsCompiledOnceInEachBuild() throws Exception {
    Path source = write(library, "A", "class A {}");
    Files.setLastModifiedTime(source, FileTime.from(Instant.now().plusSeconds(86_400)));
    assertEquals(List.of("compiling 1 of library"), build(library));
  }

  @Test
  void resourcesFollowTheirSourcesAndOtherFilesStay() throws Exception {
    Path resource = write(library.resourceRoots().getFirst().resolve("a/r.txt"), "one");
    Path foreign = write(library.output().resolve("foreign.txt"), "");
    build(library);
    write(resource, "two");
    build(library);
    assertEquals("two", Files.readString(library.output().resolve("a/r.txt")));
    Files.delete(resource);
    build(library);
    assertFalse(Files.exists(library.output().resolve("a/r.txt")));
    assertTrue(Files.exists(foreign));
  }
}
