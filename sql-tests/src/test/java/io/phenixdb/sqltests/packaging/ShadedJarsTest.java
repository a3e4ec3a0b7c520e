package io.phenixdb.sqltests.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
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
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The jars that hold other libraries must not get in the way of a program's own. */
@Tag("long")
@Timeout(Artifacts.BUILD_SECONDS)
class ShadedJarsTest {
  private static final String VERSIONED = "^META-INF/versions/\\d+/";
  private static final String SERVICES = "META-INF/services/";

  private static Path embedded() throws Exception {
    return Artifacts.jar("packaging/maven/embedded", "phenix-embedded");
  }

  private static byte[] read(ZipFile jar, ZipEntry entry) throws IOException {
    return jar.getInputStream(entry).readAllBytes();
  }

  @ParameterizedTest
  @CsvSource({
    "server,phenix",
    "jdbc-driver,phenix-jdbc",
    "packaging/maven/embedded,phenix-embedded"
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

  @ParameterizedTest
  @CsvSource({
    "server,phenix",
    "jdbc-driver,phenix-jdbc",
    "packaging/maven/embedded,phenix-embedded"
  })
  void theReleasedPathLeadsToTheJar(String module, String name) throws Exception {
    Path jar = Artifacts.jar(module, name);
    assertTrue(Files.isSameFile(jar, jar.resolveSibling(name + "-" + Artifacts.ALIAS + ".jar")));
  }

  /** Chronicle Queue keeps its packages, because its files name its classes. */
  @Test
  void theEmbeddedEngineHoldsNoClassOrSettingUnderAnotherLibrarysName() throws Exception {
    try (ZipFile jar = new ZipFile(embedded().toFile())) {
      assertEquals(
          List.of(),
          jar.stream()
              .map(entry -> entry.getName().replaceFirst(VERSIONED, ""))
              .filter(path -> path.endsWith(".class") || path.matches("[^/]+\\.properties"))
              .filter(path -> !path.matches("(io/phenixdb|net/openhft|software/chronicle)/.*"))
              .toList());
    }
  }

  @Test
  void theEmbeddedEngineIsAValidAutomaticModule() throws Exception {
    assertTrue(ModuleFinder.of(embedded()).find("io.phenixdb.embedded").isPresent());
  }
}
