package io.phenixdb.sqltests.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import io.phenixdb.storage.runtime.file.TextInput;
import org.junit.jupiter.api.Test;

/** Avatica is known to the driver, to the executor's one package for it, and to the server's. */
abstract class AvaticaRules {
  private final JavaClasses classes = ArchitectureTest.classesIn("io.phenixdb");

  /**
   * The server speaks Avatica to drivers, and its web console opens connections as a driver does.
   * Time units and letter cases of {@code avatica.util} are part of Calcite's own interface.
   */
  @Test
  void noOtherPackageKnowsAvatica() {
    noClasses()
        .that()
        .resideOutsideOfPackages(
            "io.phenixdb.jdbc..",
            "io.phenixdb.executor.connection.avatica..",
            "io.phenixdb.server.http..",
            "io.phenixdb.server.web..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "org.apache.calcite.avatica",
            "org.apache.calcite.avatica.remote..",
            "org.apache.calcite.avatica.server..",
            "org.apache.calcite.avatica.proto..")
        .check(classes);
  }

  @Test
  void theDriverKnowsNothingOfTheEngine() {
    noClasses()
        .that()
        .resideInAPackage("io.phenixdb.jdbc..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "io.phenixdb.storage..",
            "io.phenixdb.planner..",
            "io.phenixdb.executor..",
            "io.phenixdb.server..")
        .check(classes);
  }

  @Test
  void theConsoleUsesJdbcAlone() {
    noClasses()
        .that()
        .resideInAPackage("io.phenixdb.server.console..")
        .should()
        .dependOnClassesThat(
            resideInAnyPackage(
                    "io.phenixdb.storage..", "io.phenixdb.planner..", "io.phenixdb.executor..")
                // Scripts are text in the same encodings as all other files.
                .and(not(type(TextInput.class))))
        .check(classes);
  }
}
