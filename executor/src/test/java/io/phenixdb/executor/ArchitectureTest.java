package io.phenixdb.executor;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.phenixdb.parser.PhenixParser;
import org.junit.jupiter.api.Test;

/** Which packages of this module may use which. */
class ArchitectureTest {
  private static final String ROOT = "io.phenixdb.executor.";
  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages("io.phenixdb.executor");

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
        .check(CLASSES);
  }

  @Test
  void avaticaStaysInItsPackage() {
    noClasses()
        .that()
        .resideOutsideOfPackage(ROOT + "connection.avatica..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("org.apache.calcite.avatica..")
        .check(CLASSES);
  }

  @Test
  void packagesHaveNoCycles() {
    slices().matching("io.phenixdb.(**)").should().beFreeOfCycles().check(CLASSES);
  }

  @Test
  void onlyThePlannerCallsTheParser() {
    noClasses().should().dependOnClassesThat().areAssignableTo(PhenixParser.class).check(CLASSES);
  }
}
