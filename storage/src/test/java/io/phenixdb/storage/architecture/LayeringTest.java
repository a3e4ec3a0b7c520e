package io.phenixdb.storage.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The packages of storage depend on each other in one direction. */
class LayeringTest {
  private static JavaClasses classes;

  @BeforeAll
  static void read() {
    classes =
        new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("io.phenixdb.storage");
  }

  @Test
  void packagesHaveNoCycles() {
    slices().matching("io.phenixdb.(**)").should().beFreeOfCycles().check(classes);
  }

  @Test
  void theVectorApiStaysInKernels() {
    noClasses()
        .that()
        .resideOutsideOfPackage("io.phenixdb.storage.kernel..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("jdk.incubator.vector..")
        .check(classes);
  }

  @Test
  void chronicleStaysInTheJournal() {
    noClasses()
        .that()
        .resideOutsideOfPackage("io.phenixdb.storage.transaction.journal..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("net.openhft..")
        .check(classes);
  }

  @Test
  void storageKnowsNoSqlAndNoJdbc() {
    noClasses()
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("org.apache.calcite..", "java.sql..", "javax.sql..")
        .check(classes);
  }
}
