package io.phenixdb.planner.ddl.alter;

import io.phenixdb.planner.ddl.scope.DdlScope;
import io.phenixdb.planner.ddl.scope.Dependencies;
import io.phenixdb.planner.resolve.NameQualifier;
import io.phenixdb.planner.stored.StoredSql;
import io.phenixdb.storage.access.RowPolicy;
import io.phenixdb.storage.catalog.QualifiedName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlNode;

/** What the conditions of row policies name. Confined to one planning. */
final class PolicyTexts {
  private final DdlScope scope;

  PolicyTexts(DdlScope scope) {
    this.scope = scope;
  }

  /** The policies whose subqueries read one of some relations. */
  List<RowPolicy> reading(Collection<QualifiedName> relations) {
    return matching(text -> relations(text).stream().anyMatch(relations::contains));
  }

  /** The policies of a table that name a column of it. */
  List<RowPolicy> naming(long tableId, String column) {
    Dependencies dependencies = new Dependencies(scope);
    return matching(text -> Dependencies.namesIn(text).contains(column)).stream()
        .filter(policy -> policy.tableId() == tableId)
        .toList();
  }

  private List<RowPolicy> matching(Predicate<String> condition) {
    List<RowPolicy> found = new ArrayList<>();
    for (RowPolicy policy : scope.catalog().rowPolicies().policies()) {
      if (Stream.of(policy.using(), policy.check())
          .anyMatch(text -> text != null && condition.test(text))) {
        found.add(policy);
      }
    }
    return found;
  }

  private Set<QualifiedName> relations(String text) {
    NameQualifier qualifier = new NameQualifier(scope.names(), scope.catalog());
    SqlNode unused = qualifier.qualify(StoredSql.expression(text));
    return unused == null ? Set.of() : qualifier.found();
  }
}
