package io.phenixdb.planner.ddl.follow;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.planner.PlanningContext;
import io.phenixdb.planner.ddl.scope.DdlScope;
import io.phenixdb.planner.stored.StoredSql;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TypeDefinition;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlCollectionTypeNameSpec;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlTypeNameSpec;
import org.apache.calcite.sql.SqlUserDefinedTypeNameSpec;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.util.SqlShuttle;
import org.jspecify.annotations.Nullable;

/**
 * Renames a type that users have defined in stored texts and in the signatures of functions.
 *
 * @param newName the same as the type's own to find the texts that name it
 */
public record TypeRenaming(DdlScope scope, TypeDefinition type, QualifiedName newName) {

  /** Whether a text names the type. */
  public boolean isNamedIn(StoredText text) {
    return renamed(text.parse(), text.object().schema()) != null;
  }

  /** The text with the new name. */
  public String in(StoredText text) {
    SqlNode renamed = renamed(text.parse(), text.object().schema());
    return renamed == null ? text.sql() : CanonicalText.of(renamed);
  }

  /** The changes of the functions whose parameters or results are of the type. */
  public List<CatalogChange> functions() {
    List<CatalogChange> changes = new ArrayList<>();
    for (FunctionDefinition old : scope.catalog().functions()) {
      String schema = old.name().schema();
      FunctionDefinition function = old.withTypes(sql -> inType(sql, schema));
      if (!function.equals(old)) {
        changes.add(new CatalogChange.PutFunction(function));
      }
    }
    return changes;
  }

  private String inType(String sql, String schema) {
    return DependentTexts.mentions(sql, type.name().name())
            && renamed(StoredSql.type(sql), schema) instanceof SqlNode other
        ? CanonicalText.of(other)
        : sql;
  }

  /** Null for a tree that does not name the type. */
  private @Nullable SqlNode renamed(SqlNode tree, String schema) {
    PlanningContext context = scope.context().ofDefinition(scope.catalog(), schema);
    boolean[] found = {false};
    SqlNode renamed =
        tree.accept(
            new SqlShuttle() {
              @Override
              public SqlNode visit(SqlDataTypeSpec spec) {
                SqlTypeNameSpec name = renamed(spec.getTypeNameSpec(), context);
                found[0] |= name != null;
                return name == null ? spec : new SqlDataTypeSpec(name, spec.getParserPosition());
              }
            });
    return found[0] ? renamed : null;
  }

  private @Nullable SqlTypeNameSpec renamed(SqlTypeNameSpec name, PlanningContext context) {
    SqlParserPos position = name.getParserPos();
    if (name instanceof SqlCollectionTypeNameSpec array) {
      SqlTypeNameSpec element = renamed(array.getElementTypeName(), context);
      return element == null
          ? null
          : new SqlCollectionTypeNameSpec(element, SqlTypeName.ARRAY, position);
    }
    return name instanceof SqlUserDefinedTypeNameSpec
            && type.equals(context.findType(name.getTypeName().names))
        ? new SqlUserDefinedTypeNameSpec(
            new SqlIdentifier(List.of(newName.schema(), newName.name()), position), position)
        : null;
  }
}
