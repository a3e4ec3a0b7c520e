package io.phenixdb.tools.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JarShrinkerTest {
  private static final Map<String, String> FILES =
      Map.of(
          "Main.java",
          """
          package p;
          import java.lang.annotation.*;
          public class Main {
            public static @Mark String run(InDescriptor unused) throws Exception {
              String someLocal = Class.forName("p.Named").getSimpleName();
              for (Service each : java.util.ServiceLoader.load(Service.class, Main.class.getClassLoader())) {
                someLocal += each.getClass().getSimpleName();
              }
              return someLocal;
            }
          }
          @Retention(RetentionPolicy.RUNTIME) @Target(ElementType.TYPE_USE) @interface Mark {}
          class InDescriptor {}
          class Named {}
          class Reflected {}
          class Unused {}
          interface Service {}
          interface UnusedService {}
          """,
          "Provider.java",
          "package p; public class Provider implements Service {}",
          "META-INF/services/p.Service",
          "p.Provider # a comment",
          "META-INF/services/p.UnusedService",
          "p.Unused");

  @TempDir private static Path folder;

  @BeforeAll
  static void makeJars() throws IOException {
    for (Map.Entry<String, String> file : FILES.entrySet()) {
      Path path = folder.resolve(file.getKey());
      Files.createDirectories(path.getParent());
      Files.writeString(path, file.getValue());
    }
    run("javac", "-g", "-d", at(""), at("Main.java"), at("Provider.java"));
    run("jar", "cf", at("in.jar"), "-C", at(""), "p", "-C", at(""), "META-INF");
    run("jar", "cf", at("more.jar"), "-C", at(""), "Main.java", "-C", at(""), "Provider.java");
  }

  private static String at(String name) {
    return folder.resolve(name).toString();
  }

  private static void run(String tool, String... arguments) {
    assertEquals(
        0, ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments));
  }

  private static Path shrink(String... rules) throws IOException {
    Files.write(folder.resolve("rules"), List.of(rules));
    JarShrinker.main(new String[] {at("rules"), at("in.jar"), at("out.jar"), at("more.jar")});
    return folder.resolve("out.jar");
  }

  @Test
  void itKeepsWhatTheRootsReachAndWhatTheRulesName() throws IOException {
    Path result = shrink("own p/Main.class", "keep p/Reflected.class", "add Main.java");
    try (ZipFile jar = new ZipFile(result.toFile())) {
      assertEquals(
          "META-INF/MANIFEST.MF META-INF/services/p.Service Main.java p/InDescriptor.class"
              + " p/Main.class p/Mark.class p/Named.class p/Provider.class p/Reflected.class"
              + " p/Service.class",
          String.join(
              " ",
              jar.stream().filter(entry -> !entry.isDirectory()).map(ZipEntry::getName).toList()));
    }
  }

  @Test
  void anOwnClassRunsAndKeepsItsTypeAnnotationsAndLineNumbers() throws Exception {
    Path result = shrink("own p/Main.class");
    try (URLClassLoader loader = new URLClassLoader(new URL[] {result.toUri().toURL()}, null);
        ZipFile jar = new ZipFile(result.toFile())) {
      Method run = loader.loadClass("p.Main").getDeclaredMethods()[0];
      assertEquals("NamedProvider", run.invoke(null, (Object) null));
      assertEquals(1, run.getAnnotatedReturnType().getAnnotations().length);
      assertTrue(text(jar, "p/Main.class").contains("LineNumberTable"));
      assertFalse(text(jar, "p/Main.class").contains("someLocal"));
      assertFalse(text(jar, "p/Named.class").contains("LineNumberTable"));
      assertTrue(text(jar, "p/Main.class").contains("Main.java"));
      assertFalse(text(jar, "p/Named.class").contains("Main.java"));
    }
  }

  @Test
  void aServiceDoesNotNameADroppedProvider() throws IOException {
    try (ZipFile jar = new ZipFile(shrink("own p/Main.class", "drop p/Provider.class").toFile())) {
      assertEquals("", text(jar, "META-INF/services/p.Service"));
    }
  }

  private static String text(ZipFile jar, String path) throws IOException {
    return new String(
        jar.getInputStream(jar.getEntry(path)).readAllBytes(), StandardCharsets.ISO_8859_1);
  }

  @Test
  void aRuleThatKeepsNothingOrDropsWhatAnOwnClassUsesIsRefused() {
    assertThrows(IllegalArgumentException.class, () -> shrink("keep p/Gone.class"));
    assertThrows(
        IllegalArgumentException.class, () -> shrink("own p/Main.class", "drop p/Named.class"));
  }
}
