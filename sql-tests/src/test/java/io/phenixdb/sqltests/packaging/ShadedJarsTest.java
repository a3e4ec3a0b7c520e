package io.phenixdb.sqltests.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.module.ModuleFinder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The jars that hold other libraries must not get in the way of a program's own. */
@Tag("long")
@Timeout(Artifacts.BUILD_SECONDS)
class ShadedJarsTest {
  private static final String VERSIONED = "^META-INF/versions/\\d+/";
  private static final String SERVICES = "META-INF/services/";

  /** These register our classes that tell Flyway and Liquibase the driver of a URL. */
  private static final List<String> URL_PLUGINS =
      List.of(
          SERVICES + "org.flywaydb.core.extensibility.Plugin",
          SERVICES + "liquibase.database.Database");

  private static byte[] read(ZipFile jar, ZipEntry entry) throws IOException {
    return jar.getInputStream(entry).readAllBytes();
  }

  @ParameterizedTest
  @CsvSource({
    "server,phenix",
    "jdbc-driver,phenix-jdbc",
    "packaging/maven/embedded,phenix-embedded",
    "packaging/maven/lean,phenix-lean"
  })
  void eachClassLiesUnderItsNameAndEachServiceProviderExists(String module, String name)
      throws Exception {
    List<String> faults = new ArrayList<>();
    try (ZipFile jar = new ZipFile(Artifacts.jar(module, name).toFile())) {
      for (ZipEntry entry : Collections.list(jar.entries())) {
        String path = entry.getName().replaceFirst(VERSIONED, "");
        if (path.endsWith(".class")) {
          String declared = ClassFile.of().parse(read(jar, entry)).thisClass().asInternalName();
          if (!path.equals(declared + ".class")) {
            faults.add(entry + " declares " + declared);
          }
        } else if (path.matches(SERVICES + "[^/]+")) {
          new String(read(jar, entry), StandardCharsets.UTF_8)
              .lines()
              .map(line -> line.replaceFirst("#.*", "").strip())
              .filter(line ->
                  !line.isEmpty() && jar.getEntry(line.replace('.', '/') + ".class") == null)
              .forEach(provider -> faults.add(entry + " names " + provider));
        }
      }
      assertNotNull(jar.getEntry(SERVICES + "java.sql.Driver"));
    }
    assertEquals(List.of(), faults);
  }

  /** The names of Zstandard's native libraries have its version, so they hide no other one. */
  @ParameterizedTest
  @ValueSource(strings = {"embedded", "lean"})
  void anEngineHoldsNoClassOrResourceUnderAnotherLibrarysName(String artifact) throws Exception {
    try (ZipFile jar = new ZipFile(engine(artifact).toFile())) {
      assertEquals(
          List.of(),
          jar.stream()
              .filter(entry -> !entry.isDirectory())
              .map(entry -> entry.getName().replaceFirst(VERSIONED, ""))
              .filter(path -> !path.matches("(" + SERVICES + ")?io.phenixdb\\b.*"))
              .filter(path -> !path.matches("META-INF/(maven/.*|[^/]+|services/java.sql.Driver)"))
              .filter(path -> !URL_PLUGINS.contains(path))
              .filter(path -> !path.matches("(win|darwin)/\\w+/libzstd-jni-[\\d.-]+(dll|dylib)"))
              .toList());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"embedded", "lean"})
  void anEngineIsAValidAutomaticModule(String artifact) throws Exception {
    assertTrue(ModuleFinder.of(engine(artifact)).find("io.phenixdb.embedded").isPresent());
  }

  /** Gradle leaves a library out only if each path to it excludes it. */
  @Test
  void thePublishedPomsExcludeTheAnalyticsFromEachPartOfChronicle() throws Exception {
    String poms =
        Files.readString(engine("embedded").resolveSibling(".flattened-pom.xml"))
            + Files.readString(Artifacts.ROOT.resolve("target/.flattened-pom.xml"));
    List<String> parts =
        Host.libraries("embedded").stream()
            .map(jar -> jar.getFileName().toString().replaceFirst("-\\d.*", ""))
            .filter(name -> name.startsWith("chronicle-"))
            .toList();
    assertTrue(parts.contains("chronicle-queue"), parts.toString());
    assertFalse(parts.contains("chronicle-analytics"));
    for (String part : parts) {
      assertTrue(
          Stream.of(poms.split("<dependency>"))
              .anyMatch(each -> each.contains(">" + part + "<") && each.contains("-analytics<")),
          part);
    }
  }

  private static Path engine(String artifact) throws Exception {
    return Artifacts.jar("packaging/maven/" + artifact, "phenix-" + artifact);
  }
}
