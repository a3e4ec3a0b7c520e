package io.phenixdb.sqltests.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/**
 * The rules of all modules. They share one import of the classes, which costs more than they do.
 */
@Tag("long")
@Tag("required")
class ArchitectureTest {
  private static JavaClasses all;

  @BeforeAll
  static void read() {
    all =
        new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("io.phenixdb");
  }

  @AfterAll
  static void release() {
    all = null;
  }

  /** The classes in a package and below it. */
  static JavaClasses classesIn(String root) {
    return root.equals("io.phenixdb") ? all : all.that(resideInAPackage(root + ".."));
  }

  @Nested
  class Packages extends PackageRules {}

  @Nested
  class Avatica extends AvaticaRules {}

  @Nested
  class Parser extends ParserRules {}

  @Nested
  class Planner extends PlannerRules {}

  @Nested
  class Executor extends ExecutorRules {}

  @Nested
  class Meaning extends MeaningRules {}

  @Nested
  class Reference extends ReferenceRules {}

  @Nested
  class Storage extends StorageRules {}

  @Nested
  class Host extends HostRules {}
}
