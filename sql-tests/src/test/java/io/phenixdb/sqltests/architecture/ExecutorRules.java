package io.phenixdb.sqltests.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import io.phenixdb.parser.PhenixParser;
import org.junit.jupiter.api.Test;

/** Which packages of this module may use which. */
abstract class ExecutorRules {
  private final JavaClasses classes = ArchitectureTest.classesIn("io.phenixdb.executor");

  private static final String ROOT = "io.phenixdb.executor.";

  @Test
  void calciteStaysBehindThePlanner() {
    noClasses()
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "org.apache.calcite.rel..",
            "org.apache.calcite.rex..",
            "org.apache.calcite.sql..",
            "org.apache.calcite.plan..",
            "org.apache.calcite.linq4j..",
            "org.apache.calcite.adapter..")
        .check(classes);
  }

  @Test
  void avaticaStaysInItsPackage() {
    noClasses()
        .that()
        .resideOutsideOfPackage(ROOT + "connection.avatica..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("org.apache.calcite.avatica..")
        .check(classes);
  }

  @Test
  void onlyThePlannerCallsTheParser() {
    noClasses().should().dependOnClassesThat().areAssignableTo(PhenixParser.class).check(classes);
  }
}
