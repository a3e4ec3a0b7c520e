package io.phenixdb.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
@Tag("required")
class PublicApiTest {
  private static final Path ROOT = Path.of("..", "..");
  private static final String INTERNAL = "<p>Internal: not part of the public API";

  /** Modules that no user gets. */
  private static final Set<String> NOT_SHIPPED =
      Set.of("benchmarks", "sql-tests", "tools", "torture", "integrations/testing");

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"835ff1d5", "0cf23f79", "7e9813f1", "fa9bea57", "a6149935"})
  void everythingThatAReleaseOfferedIsStillThere(String release) throws IOException {
    List<String> missing =
        new ArrayList<>(Files.readAllLines(Path.of("released", release + ".txt")));
    assertFalse(missing.isEmpty());
    missing.removeAll(Signatures.ofCheckout(ROOT));
    assertEquals(List.of(), missing, "programs written against release " + release + " need these");
  }

  @Test
  void everyOtherPackageIsMarkedInternal() throws IOException {
    List<String> wrong = new ArrayList<>();
    for (Path sources : sourceFolders()) {
      String module = ROOT.relativize(sources.resolve("../../..")).toString().replace('\\', '/');
      if (!NOT_SHIPPED.contains(module)) {
        for (Path each : packages(sources.resolve("io"))) {
          String name = sources.relativize(each).toString().replaceAll("[/\\\\]", ".");
          Path info = each.resolve("package-info.java");
          boolean marked = Files.exists(info) && Files.readString(info).contains(INTERNAL);
          if (marked == PublicApi.hasPackage(module, name)) {
            wrong.add(module + " " + name);
          }
        }
      }
    }
    assertEquals(List.of(), wrong, "package-info.java of an internal package says: " + INTERNAL);
  }

  private static List<Path> sourceFolders() throws IOException {
    try (Stream<Path> folders = Files.walk(ROOT, 5)) {
      return folders.filter(each -> each.endsWith("src/main/java")).toList();
    }
  }

  private static Set<Path> packages(Path sources) throws IOException {
    try (Stream<Path> files = Files.walk(sources)) {
      return files.filter(Files::isRegularFile).map(Path::getParent).collect(Collectors.toSet());
    }
  }

  @Test
  void theManualNamesTheWholeApi() throws IOException {
    String page = Files.readString(ROOT.resolve("docs/reference/java-api.md"));
    PublicApi.DECLARED.values().stream()
        .flatMap(List::stream)
        .forEach(name -> assertTrue(page.contains('`' + name + '`'), name));
  }

  @Test
  void breakingChangesLoseALineAndOthersDoNot() throws IOException {
    Set<String> released =
        lines(
            "public class A implements Runnable { public void run() {} public int f(int x) { return x; } }");
    for (String broken :
        List.of(
            "public class A implements Runnable { public void run() {} }",
            "public class A implements Runnable { public void run() {} int f(int x) { return x; } }",
            "public class A implements Runnable { public void run() {} public long f(int x) { return x; } }",
            "public class A implements Runnable { public void run() {} public static int f(int x) { return x; } }",
            "public final class A implements Runnable { public void run() {} public int f(int x) { return x; } }",
            "public abstract class A implements Runnable { public void run() {} public abstract int f(int x); }",
            "public class A { public void run() {} public int f(int x) { return x; } }")) {
      assertFalse(lines(broken).containsAll(released), broken);
    }
    String moved =
        "class B { public int f(int x) { return x; } } public class A extends B implements Runnable { public void run() {} public void g() {} }";
    assertTrue(lines(moved).containsAll(released));
  }

  private Set<String> lines(String source) throws IOException {
    Path classes = Files.createTempDirectory(folder, "classes");
    Path file = Files.writeString(folder.resolve("A.java"), "package io.phenixdb.jdbc; " + source);
    assertEquals(
        0,
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-proc:none", "-d", classes.toString(), file.toString()));
    return Signatures.ofModule("jdbc-driver", classes);
  }
}
