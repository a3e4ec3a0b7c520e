package io.phenixdb.api;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The declaration of the public API: the public types of some packages, and some single types.
 * Everything else is internal. {@code docs/reference/java-api.md} tells users the same.
 */
final class PublicApi {
  /** By module: packages, which begin in lower case in their last part, and types. */
  static final Map<String, List<String>> DECLARED =
      new TreeMap<>(
          Map.ofEntries(
              Map.entry(
                  "jdbc-driver",
                  List.of(
                      "io.phenixdb.jdbc",
                      "io.phenixdb.jdbc.error.ErrorPosition",
                      "io.phenixdb.jdbc.rollout.RolloutMXBean")),
              Map.entry(
                  "storage",
                  List.of(
                      "io.phenixdb.storage.engine.Durability",
                      "io.phenixdb.storage.engine.HotMemory",
                      "io.phenixdb.storage.engine.JournalOptions",
                      "io.phenixdb.storage.engine.OperationOptions",
                      "io.phenixdb.storage.engine.StorageOptions")),
              Map.entry(
                  "executor",
                  List.of(
                      "io.phenixdb.executor.EmbeddedDatabase",
                      "io.phenixdb.executor.session.DatabaseOptions",
                      "io.phenixdb.executor.udf")),
              Map.entry(
                  "integrations/junit", List.of("io.phenixdb.junit", "io.phenixdb.junit.spring")),
              Map.entry("integrations/langchain4j", List.of("io.phenixdb.langchain4j")),
              Map.entry("integrations/spring-ai", List.of("io.phenixdb.spring.ai")),
              Map.entry(
                  "integrations/spring-boot",
                  List.of("io.phenixdb.hibernate", "io.phenixdb.spring.data"))));

  private PublicApi() {}

  /** Whether a package of a module is public as a whole. */
  static boolean hasPackage(String module, String name) {
    return DECLARED.getOrDefault(module, List.of()).contains(name);
  }

  /** Whether a type belongs to it if it is public. Nested types go with the type around them. */
  static boolean hasType(String module, String name) {
    String outer = name.contains("$") ? name.substring(0, name.indexOf('$')) : name;
    return DECLARED.getOrDefault(module, List.of()).contains(outer)
        || hasPackage(module, outer.substring(0, outer.lastIndexOf('.')));
  }
}
