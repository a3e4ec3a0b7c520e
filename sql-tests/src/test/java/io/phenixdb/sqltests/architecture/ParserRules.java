package io.phenixdb.sqltests.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import org.junit.jupiter.api.Test;

/** The boundaries of the parser. */
abstract class ParserRules {
  private final JavaClasses classes = ArchitectureTest.classesIn("io.phenixdb.parser");

  @Test
  void theParserKnowsNoOtherModule() {
    noClasses()
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "io.phenixdb.storage..", "io.phenixdb.planner..", "io.phenixdb.executor..")
        .check(classes);
  }

  @Test
  void treesDoNotDependOnTheGeneratedParser() {
    noClasses()
        .that()
        .resideOutsideOfPackages("io.phenixdb.parser.grammar..", "io.phenixdb.parser")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("io.phenixdb.parser.grammar..")
        .check(classes);
  }
}
