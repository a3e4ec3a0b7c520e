package io.phenixdb.sqltests.architecture;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The packages of all modules depend on each other in one direction. */
abstract class PackageRules {
  private final JavaClasses classes = ArchitectureTest.classesIn("io.phenixdb");

  /** By module, from the bottom. docs/internals/architecture.md describes them. */
  private static final Map<String, List<String>> GROUPS =
      Map.of(
          "planner",
          List.of(
              "catalog",
              "plan",
              "syntax",
              "logical",
              "security",
              "rewrite",
              "binder",
              "optimizer",
              "lowering",
              "cache",
              "statement",
              "migration",
              "printer",
              "advisor"),
          "executor",
          List.of(
              "udf",
              "value",
              "setting",
              "expression",
              "function",
              "operator",
              "session",
              "file",
              "compiler",
              "monitor",
              "command",
              "system",
              "connection"),
          "storage",
          List.of(
              "error",
              "kernel",
              "runtime",
              "column",
              "index",
              "catalog",
              "delta",
              "engine",
              "log",
              "tier",
              "table",
              "transaction",
              "shard",
              "database"));

  @Test
  void packagesHaveNoCyclesAndEachGroupUsesOnlyThoseBelowIt() {
    slices().matching("io.phenixdb.(**)").should().beFreeOfCycles().check(classes);

    Set<String> upwards = new TreeSet<>();
    GROUPS.forEach((module, groups) -> {
      String root = "io.phenixdb." + module;
      for (JavaClass type : classes.getPackage(root).getClassesInPackageTree()) {
        int level = level(type, root, groups);
        for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
          JavaClass used = dependency.getTargetClass();
          if (used.getPackageName().startsWith(root) && level(used, root, groups) > level) {
            upwards.add(type.getName() + " -> " + used.getName());
          }
        }
      }
    });
    assertEquals(Set.of(), upwards);
  }

  /** The root package of a module is above all its groups. */
  private static int level(JavaClass type, String root, List<String> groups) {
    if (type.getPackageName().equals(root)) {
      return groups.size();
    }
    int level =
        groups.indexOf(type.getPackageName().substring(root.length() + 1).split("\\.", -1)[0]);
    assertTrue(level >= 0, () -> type.getName() + " is in no group");
    return level;
  }
}
