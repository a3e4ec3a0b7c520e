package io.phenixdb.planner;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.phenixdb.parser.PhenixParser;
import io.phenixdb.planner.adapter.file.FileRewriter;
import io.phenixdb.planner.stored.StoredSql;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class ArchitectureTest {
  private static final String ROOT = "io.phenixdb.planner.";

  /**
   * From the bottom: a package uses those before it alone. Subqueries make one layer of expressions
   * and physical plans.
   */
  private static final List<List<String>> ORDER =
      List.of(
          List.of("error"),
          List.of("stored"),
          List.of("system"),
          List.of("foreign"),
          List.of("statistics"),
          List.of("file"),
          List.of("embedding"),
          List.of("builtin"),
          List.of("expression", "physical"),
          List.of("command"),
          List.of("policy"),
          List.of("query"),
          List.of("access"),
          List.of("type"),
          List.of("catalog"),
          List.of("convention"),
          List.of("syntax"),
          List.of("tiering"),
          List.of("function"),
          List.of("collation"),
          List.of("resolve"),
          List.of("routine"),
          List.of("time"),
          List.of("selectivity"),
          List.of("adapter.segment"),
          List.of("estimate"),
          List.of("adapter.rpi"),
          List.of("adapter.text"),
          List.of("graph"),
          List.of("changes"),
          List.of("adapter.file"),
          List.of("adapter.jdbc"),
          List.of("adapter.pgm"),
          List.of("joinorder"),
          List.of("optimize"),
          List.of("lowering"),
          List.of("bind", "bind.scope"),
          List.of("bind.value"),
          List.of("bind.expression"),
          List.of("bind.macro"),
          List.of("bind.time"),
          List.of("bind.search"),
          List.of("bind.query"),
          List.of("parameter"),
          List.of("literal"),
          List.of("definition"),
          List.of("convert"),
          List.of("dml"),
          List.of("postgres"),
          List.of("ddl.scope"),
          List.of("ddl.table"),
          List.of("ddl.alter"),
          List.of("ddl.schema"),
          List.of("ddl.foreign"),
          List.of("ddl.routine"),
          List.of("ddl.graph"),
          List.of("ddl.access"),
          List.of("ddl.session"),
          List.of("dump"),
          List.of("advice"),
          List.of("distribute"),
          List.of("ddl"));

  private static JavaClasses classes;

  @BeforeAll
  static void read() {
    classes =
        new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("io.phenixdb.planner");
  }

  @Test
  void eachPackageUsesOnlyThoseBelowIt() {
    TreeSet<String> upwards = new TreeSet<>();
    for (JavaClass type : classes) {
      for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
        int from = layer(type);
        int to = layer(dependency.getTargetClass());
        if (from >= 0 && to > from) {
          upwards.add(type.getSimpleName() + " -> " + dependency.getTargetClass().getSimpleName());
        }
      }
    }
    assertEquals(new TreeSet<>(), upwards);
  }

  @Test
  void everyPackageHasItsPlaceInTheOrder() {
    TreeSet<String> unknown = new TreeSet<>();
    for (JavaClass type : classes) {
      if (type.getPackageName().startsWith(ROOT) && layer(type) < 0) {
        unknown.add(type.getPackageName());
      }
    }
    assertEquals(new TreeSet<>(), unknown);
  }

  @Test
  void whatTheExecutorGetsHasNoCalciteTypes() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "io.phenixdb.planner",
            "io.phenixdb.planner.builtin",
            "io.phenixdb.planner.expression",
            "io.phenixdb.planner.file",
            "io.phenixdb.planner.foreign",
            "io.phenixdb.planner.physical",
            "io.phenixdb.planner.command",
            "io.phenixdb.planner.system",
            "io.phenixdb.planner.statistics")
        .and()
        .doNotHaveSimpleName("CalcitePlanner")
        .and()
        .doNotHaveSimpleName("PropertyGraphSupport")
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
        new TreeSet<>(
            List.of("CalcitePlanner", "VariableBinder", "StoredSql", "FileRewriter: parseType")),
        callers);
  }

  /** The named classes derive one definition from another, or check the shape of a text. */
  @Test
  void storedTextsAreParsedForBindingAndPrinting() {
    TreeSet<String> others = new TreeSet<>();
    for (Dependency use : classes.get(StoredSql.class).getDirectDependenciesToSelf()) {
      JavaClass user = use.getOriginClass();
      if (!user.getPackageName()
              .matches(
                  ".*\\.(bind\\.\\w+|convert|definition|dml|postgres|query|routine|stored|time)")
          || user.getPackageName().contains(".ddl")) {
        others.add(user.getEnclosingClass().orElse(user).getSimpleName());
      }
    }
    assertEquals(
        "AggregateCandidate ContinuousAggregatePlanner FunctionPlanner GenerationPlanner GraphSyntax IndexPlanner IndexedColumns InheritedAlteration PartitionViews ViewOptions",
        String.join(" ", others));
  }

  private static int layer(JavaClass type) {
    String name = type.getPackageName();
    for (int i = 0; i < ORDER.size(); i++) {
      for (String sub : ORDER.get(i)) {
        if (name.equals(ROOT + sub)) {
          return i;
        }
      }
    }
    return -1;
  }
}
