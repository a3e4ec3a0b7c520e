package io.phenixdb.planner.logical.lookup;

import io.phenixdb.parser.graph.GraphTable;
import io.phenixdb.parser.time.PastTable;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.storage.catalog.QualifiedName;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCollectionTypeNameSpec;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlTypeNameSpec;
import org.apache.calcite.sql.SqlUserDefinedTypeNameSpec;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.SqlTypeName;
import org.jspecify.annotations.Nullable;

/** The relations that stored texts name, in which each has its schema before it. Stateless. */
public final class RelationNames {
  private RelationNames() {}

  /** The tables, views and graphs that a query reads. */
  public static Set<QualifiedName> of(SqlNode query) {
    Set<QualifiedName> found = new HashSet<>();
    replaced(
        query,
        name -> {
          found.add(name);
          return List.of(name.schema(), name.name());
        });
    return found;
  }

  /** Every occurrence of a relation's name in a tree, qualified or not. */
  public static List<SqlIdentifier> in(SqlNode tree) {
    return Calls.within(tree, SqlCall.class).stream()
        .flatMap(call ->
            switch (call) {
              case SqlSelect select -> inFrom(select.getFrom());
              case GraphTable graph -> Stream.of(graph.graph);
              default -> Stream.empty();
            })
        .toList();
  }

  /** The names in a FROM clause, without those in its subqueries. */
  private static Stream<SqlIdentifier> inFrom(@Nullable SqlNode item) {
    return switch (item) {
      case SqlIdentifier name -> Stream.of(name);
      case SqlJoin join -> Stream.concat(inFrom(join.getLeft()), inFrom(join.getRight()));
      case PastTable past -> Stream.of(past.table);
      case SqlCall call
          when call.isA(TableNameShuttle.FROM_WRAPPERS) || call.getKind() == SqlKind.TABLESAMPLE ->
          inFrom(call.operand(0));
      case null, default -> Stream.empty();
    };
  }

  /** A copy with other names for relations and for types of users. */
  public static SqlNode replaced(SqlNode text, Function<QualifiedName, List<String>> names) {
    SqlNode result = text.accept(new Replacing(names));
    return result == null ? text : result;
  }

  private static final class Replacing extends TableNameShuttle {
    private final Function<QualifiedName, List<String>> names;

    Replacing(Function<QualifiedName, List<String>> names) {
      super(name -> name.names.size() == 2 ? other(name, names) : name, false);
      this.names = names;
    }

    private static SqlIdentifier other(
        SqlIdentifier name, Function<QualifiedName, List<String>> names) {
      SqlParserPos position = name.getParserPosition();
      String schema = name.isSimple() ? "" : name.names.get(name.names.size() - 2);
      return new SqlIdentifier(
          names.apply(new QualifiedName(schema, name.names.getLast())), position);
    }

    @Override
    public @Nullable SqlNode visit(SqlDataTypeSpec type) {
      return renamed(type.getTypeNameSpec()) instanceof SqlTypeNameSpec name
          ? new SqlDataTypeSpec(name, type.getParserPosition())
          : type;
    }

    /** Null for a built-in type. */
    private @Nullable SqlTypeNameSpec renamed(SqlTypeNameSpec type) {
      return switch (type) {
        case SqlUserDefinedTypeNameSpec user ->
            new SqlUserDefinedTypeNameSpec(other(user.getTypeName(), names), type.getParserPos());
        case SqlCollectionTypeNameSpec array
            when renamed(array.getElementTypeName()) instanceof SqlTypeNameSpec element ->
            new SqlCollectionTypeNameSpec(element, SqlTypeName.ARRAY, type.getParserPos());
        default -> null;
      };
    }
  }
}
