package io.phenixdb.planner.catalog.context;

import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.Reference;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * What the binder found for the names and literals of a text. Nodes are known by the identity of
 * their positions, which copies share and the nodes of other texts do not. Confined to one
 * statement.
 */
public final class ResolvedNames {
  /** The position of the name of the table whose row a stored expression reads. */
  public static final SqlParserPos OWN_ROW = new SqlParserPos(0, 0);

  /** Everything that the text uses. */
  public final Set<Reference> references = new HashSet<>();

  /** The relations, graphs, sequences and collations that identifiers name. */
  public final Entries<Object> objects = new Entries<>();

  /** The user-defined types, and the tables used as types, by their names as written. */
  public final Map<List<String>, SchemaMember> types = new HashMap<>();

  /** The calls of user-defined functions. The parser makes an operator for each call. */
  public final IdentityHashMap<SqlOperator, Overload> calls = new IdentityHashMap<>();

  /** The most specific names of the columns that an unqualified name or a star stands for. */
  public final Entries<List<List<String>>> columns = new Entries<>();

  /** The types of the columns that a join has merged into the one of an unqualified name. */
  public final Entries<List<DataType>> merged = new Entries<>();

  /** The parts of identifiers that name columns of relations or fields of types. */
  public final IdentityHashMap<SqlParserPos, Set<Part>> parts = new IdentityHashMap<>();

  /** The variables of a routine that identifiers stand for. */
  public final Entries<List<String>> variables = new Entries<>();

  /** The items of FROM. */
  public final Entries<Item> items = new Entries<>();

  /** The types that string literals are read as. */
  public final IdentityHashMap<SqlParserPos, DataType> literals = new IdentityHashMap<>();

  /** The ids of the enumerations whose values become text. */
  public final Set<Long> enumsAsText = new HashSet<>();

  /** The columns of the result. */
  public final List<Output> result = new ArrayList<>();

  /** The expressions in the order in which they were bound. */
  public final List<Step> steps = new ArrayList<>();

  /**
   * A bound expression.
   *
   * @param node its syntax; null where the value was converted to text instead
   */
  public record Step(@Nullable SqlNode node, RexNode value) {}

  /** A column of the result. */
  public record Output(String label, DataType type) {}

  /**
   * An item of FROM.
   *
   * @param columns the names of its visible columns
   * @param scalar whether it is a function with one column
   */
  public record Item(List<String> columns, boolean scalar) {}

  /**
   * The function of a call.
   *
   * @param casts the types that arguments are converted to, by their positions
   */
  public record Overload(FunctionDefinition function, Map<Integer, DataType> casts) {}

  /**
   * A part of an identifier.
   *
   * @param ofOwnRow whether it is a column of {@link #OWN_ROW}
   * @param alone whether no other item of FROM could provide a column of its name
   */
  public record Part(int index, Reference column, boolean ofOwnRow, boolean alone) {}

  /** Findings by node. A node that was bound twice with different results has none. */
  public static final class Entries<T> {
    private final IdentityHashMap<SqlParserPos, Map<Object, Optional<T>>> byPosition =
        new IdentityHashMap<>();

    private Entries() {}

    /** Records a finding, unless the planner has made the node. */
    public void put(SqlNode node, @Nullable T value) {
      if (!node.getParserPosition().equals(SqlParserPos.ZERO)) {
        byPosition
            .computeIfAbsent(node.getParserPosition(), _ -> new HashMap<>())
            .merge(
                key(node),
                Optional.ofNullable(value),
                (first, second) -> first.equals(second) ? first : Optional.empty());
      }
    }

    /** Whether there is a finding at the position of a node. */
    public boolean isAt(SqlNode node) {
      return byPosition.containsKey(node.getParserPosition());
    }

    /** The finding for a node, or null. */
    public @Nullable T get(SqlNode node) {
      return byPosition
          .getOrDefault(node.getParserPosition(), Map.of())
          .getOrDefault(key(node), Optional.empty())
          .orElse(null);
    }

    /** Tells apart the nodes that share a position. */
    private static Object key(SqlNode node) {
      return node instanceof SqlIdentifier name ? name.names : node.getKind();
    }
  }

  /** The names of the columns of an item of FROM; none if they are unknown. */
  public List<String> columnsOf(SqlNode item) {
    return items.get(item) instanceof Item found ? found.columns() : List.of();
  }

  /** The names that both sides of a join have. */
  public List<String> commonColumns(SqlJoin join) {
    return columnsOf(join.getLeft()).stream().filter(columnsOf(join.getRight())::contains).toList();
  }

  /** Records that the text uses an object, or a column and thereby its object. */
  public void use(Reference reference) {
    references.add(reference);
    if (reference.objectId() > 0) {
      references.add(Reference.to(reference.objectId()));
    }
  }

  /** Records a part of an identifier, unless the planner has made that. */
  public void use(SqlNode name, Part part) {
    if (!name.getParserPosition().equals(SqlParserPos.ZERO)) {
      use(part.column());
      parts.computeIfAbsent(name.getParserPosition(), _ -> new HashSet<>()).add(part);
    }
  }
}
