package io.phenixdb.sqltests.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The reference evaluator shares no code with what it judges. */
abstract class ReferenceRules {
  /** The binder's output, values, scalar functions, the catalog and a session. */
  private static final Pattern SHARED =
      Pattern.compile(
          "io\\.phenixdb\\.(sqltests\\.reference|parser|planner\\.(catalog|logical|plan\\.(command|physical))"
              + "|executor\\.(expression|session|value(\\.codec)?)"
              + "|storage\\.(catalog|column\\.(batch|type)|error))\\b.*");

  @Test
  void itUsesTheBinderTheScalarFunctionsAndAFullScan() {
    Set<String> others = new TreeSet<>();
    for (JavaClass type : ArchitectureTest.classesIn("io.phenixdb.sqltests.reference")) {
      for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
        JavaClass used = dependency.getTargetClass().getBaseComponentType();
        if (used.getName().startsWith("io.phenixdb")
            && !SHARED.matcher(used.getPackageName()).matches()) {
          others.add(used.getSimpleName());
        }
      }
    }
    assertEquals(
        "CalcitePlanner CompiledPlan ConstantFolding Cursors EmbeddedSession ExecutionContext"
            + " ExpressionCompiler ScanRequest ScanStatistics SecuredScan"
            + " TableReader Transaction",
        String.join(" ", others));
  }
}
