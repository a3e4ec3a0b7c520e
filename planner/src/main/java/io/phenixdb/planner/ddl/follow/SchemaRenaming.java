package io.phenixdb.planner.ddl.follow;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.ddl.scope.ObjectText;
import io.phenixdb.planner.resolve.TableNameShuttle;
import io.phenixdb.planner.resolve.UserFunctionNames;
import io.phenixdb.planner.stored.StoredSql;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.catalog.QualifiedName;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.calcite.sql.SqlBasicCall;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlCollectionTypeNameSpec;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlTypeNameSpec;
import org.apache.calcite.sql.SqlUserDefinedTypeNameSpec;
import org.apache.calcite.sql.type.SqlTypeName;
import org.jspecify.annotations.Nullable;

/** Replaces the name of a schema where it qualifies a name in stored texts. Immutable. */
public record SchemaRenaming(String oldName, String newName) {
  private static final Set<String> OF_SEQUENCES = Set.of("nextval", "currval", "setval");

  /** The text with the new name. */
  public String in(StoredText text) {
    return in(text.sql(), text::parse);
  }

  /** The name of a type with the new name of the schema. */
  public String inType(String sql) {
    return in(sql, () -> StoredSql.type(sql));
  }

  /** Whether a text may have the old name. */
  public boolean concerns(String sql) {
    return DependentTexts.mentions(sql, oldName.replace("\"", "\"\""));
  }

  private String in(String sql, Supplier<SqlNode> parse) {
    if (!concerns(sql)) {
      return sql;
    }
    SqlNode tree = parse.get();
    String before = CanonicalText.of(tree);
    String after = CanonicalText.of(Objects.requireNonNull(tree.accept(new Renaming())));
    return after.equals(before) ? sql : after;
  }

  /** A name whose part at a distance from its end is a schema. */
  private SqlIdentifier moved(SqlIdentifier name, int distance) {
    int part = name.names.size() - distance;
    return part >= 0 && name.names.get(part).equals(oldName) ? name.setName(part, newName) : name;
  }

  private final class Renaming extends TableNameShuttle {
    @Override
    protected SqlIdentifier renamed(SqlIdentifier name) {
      return moved(name, 2);
    }

    @Override
    public SqlNode visit(SqlIdentifier column) {
      return moved(column, 3);
    }

    @Override
    public SqlNode visit(SqlDataTypeSpec type) {
      return new SqlDataTypeSpec(type(type.getTypeNameSpec()), type.getParserPosition());
    }

    private SqlTypeNameSpec type(SqlTypeNameSpec name) {
      return switch (name) {
        case SqlCollectionTypeNameSpec array ->
            new SqlCollectionTypeNameSpec(
                type(array.getElementTypeName()), SqlTypeName.ARRAY, name.getParserPos());
        case SqlUserDefinedTypeNameSpec _ ->
            new SqlUserDefinedTypeNameSpec(moved(name.getTypeName(), 2), name.getParserPos());
        default -> name;
      };
    }

    @Override
    public @Nullable SqlNode visit(SqlCall call) {
      SqlNode visited = super.visit(call);
      if (!(visited instanceof SqlBasicCall copy)) {
        return visited;
      }
      if (copy.getKind() == SqlKind.NEXT_VALUE) {
        copy.setOperand(0, moved(copy.operand(0), 2));
      } else if (namesRelation(copy) && copy.operand(0) instanceof SqlCharStringLiteral text) {
        copy.setOperand(0, relation(text));
      }
      return copy.getOperator() instanceof SqlFunction function
              && function.getSqlIdentifier() instanceof SqlIdentifier name
              && !moved(name, 2).names.equals(name.names)
          ? UserFunctionNames.renamed(copy, moved(name, 2).names)
          : copy;
    }

    /** Whether the first operand of a call is the name of a relation, if it is a string. */
    private static boolean namesRelation(SqlCall call) {
      return call.getKind() == SqlKind.CAST
          ? call.operand(1) instanceof SqlDataTypeSpec type
              && type.getTypeName().names.getLast().equals("regclass")
          : call.operandCount() > 0
              && OF_SEQUENCES.contains(call.getOperator().getName().toLowerCase(Locale.ROOT));
    }

    private SqlNode relation(SqlCharStringLiteral text) {
      List<String> parts = Identifiers.folded(text.getValueAs(String.class));
      return parts.size() == 2 && parts.getFirst().equals(oldName)
          ? Trees.text(ObjectText.name(new QualifiedName(newName, parts.getLast())))
          : text;
    }
  }
}
