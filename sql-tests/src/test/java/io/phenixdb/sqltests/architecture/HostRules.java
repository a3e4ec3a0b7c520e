package io.phenixdb.sqltests.architecture;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaField;
import io.phenixdb.storage.runtime.memory.Caches;
import io.phenixdb.storage.runtime.memory.HeapLimit;
import java.lang.foreign.MemorySegment;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The embedded database leaves to its host what belongs to the whole JVM. */
abstract class HostRules {
  private final JavaClasses engine =
      ArchitectureTest.classesIn("io.phenixdb")
          .that(
              resideInAnyPackage(
                  "io.phenixdb.storage..",
                  "io.phenixdb.planner..",
                  "io.phenixdb.executor..",
                  "io.phenixdb.jdbc.."));

  @Test
  void noWorkRunsInTheCommonPool() {
    noClasses()
        .should()
        .callMethodWhere(
            target(nameMatching("parallel(Stream|Sort|Prefix|SetAll)?|commonPool"))
                .and(target(owner(resideInAPackage("java..")))))
        .check(engine);
  }

  @Test
  void noCacheEvictsInTheCommonPool() {
    noClasses()
        .that()
        .doNotBelongToAnyOf(Caches.class)
        .should()
        .callMethod(Caffeine.class, "newBuilder")
        .check(engine);
  }

  /** Such a value would keep the engine's class loader as long as a thread of the host lives. */
  @Test
  void noThreadLocalHoldsAnObjectOfTheEngine() {
    List<String> fields =
        engine.stream()
            .flatMap(type -> type.getFields().stream())
            .filter(field -> field.getRawType().isAssignableTo(ThreadLocal.class))
            .filter(field ->
                field.getType().getAllInvolvedRawTypes().stream()
                    .anyMatch(
                        type -> !type.isPrimitive() && !type.getPackageName().startsWith("java")))
            .map(JavaField::getFullName)
            .toList();

    assertEquals(List.of(), fields);
  }

  /** A temporary file is unmapped when only such slices of it are left. */
  @Test
  void indexesTakeNoPlainSlicesOfTheirMemory() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "..storage.index.pgm..", "..storage.index.text..", "..storage.index.key..")
        // The slices of IndexSegment belong to cursors, which end with their snapshot.
        .and()
        .haveNameNotMatching(".*\\.(GraphMemory|IndexSegment)")
        .should()
        .callMethodWhere(
            target(nameMatching("asSlice|asReadOnly"))
                .and(target(owner(equivalentTo(MemorySegment.class)))))
        .check(engine);
  }

  @Test
  void everyShareOfTheHeapFollowsFromOneLimit() {
    noClasses()
        .that()
        .doNotBelongToAnyOf(HeapLimit.class)
        .should()
        .callMethod(Runtime.class, "maxMemory")
        .check(engine);
  }
}
