package io.phenixdb.sqltests.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import io.phenixdb.executor.function.Arguments;
import io.phenixdb.parser.PhenixParser;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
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

  /** A function that has the arguments of a call names a parser in {@code Arguments.prepared}. */
  @Test
  void noFunctionParsesAnArgumentForEachRow() {
    Set<String> parsers =
        Set.of(
            "TimestampFormat.of",
            "NumberFormat.of",
            "TimeZones.require",
            "DatetimeField.of",
            "PathParser.parse",
            "XmlPath.<init>",
            "LikePattern.compile",
            "SimilarPattern.compile",
            "Regex.compile",
            "TsQueries.read",
            "TextAnalyzer.named",
            "Collators.of");
    Set<String> used = new TreeSet<>();
    Set<String> forEachRow = new TreeSet<>();
    for (JavaClass type : classes) {
      for (JavaCodeUnit code : type.getCodeUnits()) {
        code.getMethodReferencesFromSelf().forEach(reference -> used.add(nameOf(reference)));
        boolean hasArguments =
            code.getCallsFromSelf().stream()
                .anyMatch(call -> call.getTargetOwner().isEquivalentTo(Arguments.class));
        for (JavaAccess<?> call : code.getCallsFromSelf()) {
          used.add(nameOf(call));
          if (hasArguments && parsers.contains(nameOf(call))) {
            forEachRow.add(call.getDescription());
          }
        }
      }
    }
    assertEquals(Set.of(), forEachRow);
    assertEquals(
        List.of(),
        parsers.stream().filter(name -> !used.contains(name)).toList(),
        "renamed parsers");
  }

  private static String nameOf(JavaAccess<?> access) {
    return access.getTargetOwner().getSimpleName() + "." + access.getName();
  }
}
