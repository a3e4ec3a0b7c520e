package io.phenixdb.sqltests.architecture;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import io.phenixdb.parser.PhenixParser;
import io.phenixdb.planner.optimizer.adapter.file.FileRewriter;
import io.phenixdb.planner.syntax.stored.StoredSql;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The boundaries of the planner. */
abstract class PlannerRules {
  private final JavaClasses classes = ArchitectureTest.classesIn("io.phenixdb.planner");

  @Test
  void whatTheExecutorGetsHasNoCalciteTypes() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "io.phenixdb.planner", "io.phenixdb.planner.catalog..", "io.phenixdb.planner.plan..")
        .and()
        .doNotHaveSimpleName("CalcitePlanner")
        .and()
        .doNotHaveSimpleName("PropertyGraphSupport")
        .and()
        .haveNameNotMatching(".*ResolvedNames.*") // Only the binder sees it in a context.
        .should()
        .dependOnClassesThat()
        .resideInAPackage("org.apache.calcite..")
        .check(classes);
  }

  @Test
  void nothingUsesCalcitesValidatorOrItsRowByRowEngine() {
    noClasses()
        .should()
        .dependOnClassesThat()
        .haveNameMatching(
            "org\\.apache\\.calcite\\.(sql\\.validate\\.SqlValidator(Impl)?|sql2rel\\.SqlToRelConverter|adapter\\.enumerable\\..*)")
        .check(classes);
  }

  /** Otherwise a rule could be neither switched off nor counted, and would need no test. */
  @Test
  void calciteRunsRulesOnlyThroughTheirDeclarations() {
    noClasses()
        .that()
        .resideOutsideOfPackage("io.phenixdb.planner.optimizer.pass")
        .should()
        .dependOnClassesThat()
        .haveSimpleName("HepPlanner")
        .check(classes);
  }

  @Test
  void rulesTakeUniqueKeysFromTheFacts() {
    noClasses()
        .should()
        .callMethodWhere(target(nameMatching("areColumnsUnique|areRowsUnique|getUniqueKeys")))
        .check(classes);
  }

  /** The name of a type in an option of a file is the one other text that users write. */
  @Test
  void onlyTheEntryForStatementsAndTheLoaderOfDefinitionsCallTheParser() {
    TreeSet<String> callers = new TreeSet<>();
    for (JavaClass type : classes) {
      type.getAccessesFromSelf().stream()
          .filter(access -> access.getTargetOwner().isEquivalentTo(PhenixParser.class))
          .filter(access -> access.getName().startsWith("parse"))
          .forEach(access ->
              callers.add(
                  type.isEquivalentTo(FileRewriter.class)
                      ? "FileRewriter: " + access.getName()
                      : type.getSimpleName()));
    }
    assertEquals(
        new TreeSet<>(List.of("CalcitePlanner", "StoredSql", "FileRewriter: parseType")), callers);
  }

  /** The named classes derive one definition from another, or check the shape of a text. */
  @Test
  void storedTextsAreParsedForBindingAndPrinting() {
    TreeSet<String> others = new TreeSet<>();
    for (Dependency use : classes.get(StoredSql.class).getDirectDependenciesToSelf()) {
      JavaClass user = use.getOriginClass();
      if (!user.getPackageName()
              .matches(".*\\.(binder\\.\\w+|definition|dml|postgres|query|routine|spi|stored|time)")
          || user.getPackageName().contains(".ddl")) {
        others.add(user.getEnclosingClass().orElse(user).getSimpleName());
      }
    }
    assertEquals(
        "AggregateCandidate FunctionPlanner InheritedAlteration", String.join(" ", others));
  }
}
