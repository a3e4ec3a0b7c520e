package io.phenixdb.planner.resolve;

import io.phenixdb.planner.PlanningContext;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlUserDefinedTypeNameSpec;
import org.apache.calcite.sql.SqlWithItem;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.jspecify.annotations.Nullable;

/**
 * Writes the schema before the names of tables, views, graphs, types and user-defined functions in
 * a query, so that its text means the same under another current schema; collects them on the way.
 * Confined to one thread.
 *
 * <p>A name that the query itself defines with WITH stays as it is wherever it stands.
 */
public final class NameQualifier {
  private final CatalogNames names;
  private final Catalog catalog;
  private final Set<QualifiedName> found = new HashSet<>();
  private final Set<Long> functionIds = new HashSet<>();

  /** A qualifier that looks names up in a catalog. */
  public NameQualifier(CatalogNames names, Catalog catalog) {
    this.names = names;
    this.catalog = catalog;
  }

  /** A qualifier that looks names up as a context does. */
  public NameQualifier(PlanningContext context) {
    this(new CatalogNames(context), context.catalog());
  }

  /** A copy of the query with full names. */
  public SqlNode qualify(SqlNode query) {
    Set<String> defined = new HashSet<>();
    query.accept(
        new SqlBasicVisitor<@Nullable Void>() {
          @Override
          public @Nullable Void visit(SqlCall call) {
            if (call instanceof SqlWithItem item) {
              defined.add(CatalogNames.last(item.name));
            }
            return super.visit(call);
          }
        });
    SqlNode result = query.accept(new Qualifying(defined));
    return result == null ? query : result;
  }

  /** The tables, views and graphs that the queries qualified so far name. */
  public Set<QualifiedName> found() {
    return Set.copyOf(found);
  }

  /** The ids of the user-defined functions that the queries qualified so far call. */
  public Set<Long> functionIds() {
    return Set.copyOf(functionIds);
  }

  private final class Qualifying extends TableNameShuttle {
    private final Set<String> defined;

    Qualifying(Set<String> defined) {
      this.defined = defined;
    }

    @Override
    public @Nullable SqlNode visit(SqlCall call) {
      FunctionDefinition function = names.findFunction(call);
      SqlNode visited = super.visit(call);
      if (function == null || !(visited instanceof SqlCall arguments)) {
        return visited;
      }
      functionIds.add(function.id());
      return UserFunctionNames.renamed(
          arguments, List.of(function.name().schema(), function.name().name()));
    }

    @Override
    protected SqlIdentifier renamed(SqlIdentifier name) {
      if (name.names.size() == 1 && defined.contains(CatalogNames.last(name))) {
        return name;
      }
      QualifiedName full = existing(name);
      if (full == null) {
        return name;
      }
      found.add(full);
      SqlParserPos position = name.getParserPosition();
      return new SqlIdentifier(List.of(full.schema(), full.name()), position);
    }

    @Override
    public @Nullable SqlNode visit(SqlDataTypeSpec type) {
      TypeDefinition named =
          type.getTypeNameSpec() instanceof SqlUserDefinedTypeNameSpec
              ? names.findType(type.getTypeName())
              : null;
      if (named == null) {
        return type;
      }
      SqlParserPos position = type.getParserPosition();
      return new SqlDataTypeSpec(
          new SqlUserDefinedTypeNameSpec(
              new SqlIdentifier(List.of(named.name().schema(), named.name().name()), position),
              position),
          position);
    }

    private @Nullable QualifiedName existing(SqlIdentifier name) {
      return switch (names.find(name, this::relation)) {
        case TableDefinition table -> table.name();
        case ViewDefinition view -> view.name();
        case PropertyGraphDefinition graph -> graph.name();
        case null, default -> null;
      };
    }

    private @Nullable Object relation(QualifiedName name) {
      return Stream.<@Nullable Object>of(
              catalog.table(name), catalog.view(name), catalog.graph(name))
          .filter(Objects::nonNull)
          .findFirst()
          .orElse(null);
    }
  }
}
