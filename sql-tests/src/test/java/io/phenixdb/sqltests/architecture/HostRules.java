package io.phenixdb.sqltests.architecture;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import io.phenixdb.storage.runtime.memory.HeapLimit;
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
  void everyShareOfTheHeapFollowsFromOneLimit() {
    noClasses()
        .that()
        .doNotBelongToAnyOf(HeapLimit.class)
        .should()
        .callMethod(Runtime.class, "maxMemory")
        .check(engine);
  }
}
