package io.phenixdb.sqltests.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import org.junit.jupiter.api.Test;

/** The packages of storage depend on each other in one direction. */
abstract class StorageRules {
  private final JavaClasses classes = ArchitectureTest.classesIn("io.phenixdb.storage");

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
