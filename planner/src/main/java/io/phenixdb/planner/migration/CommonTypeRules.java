package io.phenixdb.planner.migration;

import io.phenixdb.planner.binder.value.Literals;
import io.phenixdb.planner.logical.type.WiderTypes;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.fun.SqlCase;
import org.jspecify.annotations.Nullable;

/**
 * Restores the common type of values that stand together: the largest scale of exact numbers, the
 * longest CHAR or else VARCHAR, and DOUBLE beside a REAL. Stateless.
 */
final class CommonTypeRules {
  private static final Set<String> ON_ARRAYS =
      Set.of("||", "ARRAY_APPEND", "ARRAY_PREPEND", "ARRAY_CAT", "ARRAY_REPLACE");

  private CommonTypeRules() {}

  static void rewrite(Site site) {
    if (!site.has(Semantics.COMMON_FORMS)) {
      return;
    }
    together(site).forEach(values -> unify(site, values));
    if (site.name.matches("LAG|LEAD")
        && site.type(0).kind() == TypeKind.CHAR
        && site.text(2) instanceof String text
        && text.endsWith(" ")) {
      site.wrap(site.operands.getLast(), "rtrim");
    }
    if (ON_ARRAYS.contains(site.name) && site.type().component() instanceof DataType element) {
      unifyElements(site, element);
    }
    if (site.node instanceof SqlIdentifier name
        && Set.of(TypeKind.EXTENDED, TypeKind.REAL, TypeKind.CHAR).contains(site.type().kind())
        && site.trace.names.merged.get(name) instanceof List<DataType> sides
        && oldType(site, sides) instanceof DataType old
        && (old.kind() != site.type().kind() || site.trace.value(name) instanceof RexCall)) {
      site.restore(old);
    }
  }

  /** The lists of values that a node gives a common type. */
  static List<List<SqlNode>> together(Site site) {
    List<SqlNode> operands = site.operands;
    if (site.node instanceof SqlCase choice) {
      return List.of(
          Stream.concat(
                  Stream.ofNullable(choice.getElseOperand()), choice.getThenOperands().stream())
              .toList());
    }
    if (site.node.isA(SqlKind.SET_QUERY) || site.node.getKind() == SqlKind.VALUES) {
      return columns(rows(site.node));
    }
    return switch (site.name) {
      case "COALESCE", "GREATEST", "LEAST", "ARRAY", "GENERATE_SERIES" -> List.of(operands);
      case "LAG", "LEAD" ->
          operands.size() == 3
              ? List.of(List.of(operands.getFirst(), operands.getLast()))
              : List.of();
      default -> List.of();
    };
  }

  private static List<List<SqlNode>> columns(List<List<SqlNode>> rows) {
    return IntStream.range(0, rows.stream().mapToInt(List::size).min().orElse(0))
        .mapToObj(i -> rows.stream().map(row -> row.get(i)).toList())
        .toList();
  }

  /** The select lists and rows that a query puts together. */
  static List<List<SqlNode>> rows(SqlNode query) {
    return switch (query) {
      case SqlSelect select ->
          List.of(select.getSelectList().stream().map(SqlUtil::stripAs).toList());
      case SqlOrderBy ordered -> rows(ordered.query);
      case SqlWith with -> rows(with.body);
      default ->
          query.getKind() == SqlKind.VALUES
              ? Site.children(query).stream().map(Site::children).toList()
              : Site.children(query).stream().flatMap(each -> rows(each).stream()).toList();
    };
  }

  private static void unify(Site site, List<SqlNode> values) {
    if (values.stream().anyMatch(each -> each.getKind() == SqlKind.ROW)
        && values.stream()
            .allMatch(
                each -> each.getKind() == SqlKind.ROW || SqlUtil.isNullLiteral(each, false))) {
      columns(values.stream().map(Site::children).filter(row -> !row.isEmpty()).toList())
          .forEach(fields -> unify(site, fields));
    } else if (values.stream().allMatch(each -> site.trace.value(each) != null)
        && oldType(site, values.stream().map(each -> typeOf(site, each, values)).toList())
            instanceof DataType common) {
      values.forEach(each -> convert(site, each, typeOf(site, each, values), common));
    }
  }

  private static void unifyElements(Site site, DataType element) {
    List<DataType> elements =
        site.operands.stream()
            .map(each ->
                each instanceof SqlCharStringLiteral && element.kind() == TypeKind.CHAR
                    ? DataType.VARCHAR
                    : site.type(each))
            .map(type -> Objects.requireNonNullElse(type.component(), type))
            .toList();
    if (oldType(site, elements) instanceof DataType common) {
      site.operands.forEach(each ->
          convert(
              site,
              each,
              site.type(each),
              site.type(each).component() == null ? common : DataType.array(common)));
    }
  }

  /** A string literal counts as a text beside texts, and as a DECIMAL beside one. */
  private static DataType typeOf(Site site, SqlNode value, List<SqlNode> all) {
    if (!(value instanceof SqlCharStringLiteral literal)) {
      return site.type(value);
    }
    List<DataType> others = all.stream().map(site::type).toList();
    return others.stream().anyMatch(DataType::isCharacter)
        ? DataType.VARCHAR
        : others.stream().anyMatch(type -> type.kind() == TypeKind.DECIMAL)
            ? Literals.decimalType(literal.getValueAs(String.class))
            : DataType.NULL;
  }

  /** The common type that some types had; null if they have it today, too. */
  private static @Nullable DataType oldType(Site site, List<DataType> types) {
    DataType old = DataType.NULL;
    DataType now = DataType.NULL;
    for (DataType type : types) {
      old = WiderTypes.of(old, type);
      now = WiderTypes.keepingForms(now, type);
      if (old == null || now == null) {
        return null;
      }
    }
    boolean widensReal =
        site.has(Semantics.STANDARD)
            && old.equals(DataType.DOUBLE)
            && !types.contains(DataType.DOUBLE);
    if (!old.equals(now) && old.parts().anyMatch(part -> part.row() != null)) {
      site.doubt("rows whose fields differ in scale or padding");
      return null;
    }
    return widensReal || !old.equals(now) ? old : null;
  }

  private static void convert(Site site, SqlNode value, DataType own, DataType common) {
    boolean fits =
        own.equals(common)
            || own.kind() == TypeKind.NULL
            || (common.kind() == TypeKind.DECIMAL && own.scale() == common.scale())
            || (own.kind() == TypeKind.VARCHAR && common.kind() == TypeKind.VARCHAR);
    if (!fits) {
      site.cast(value, common);
    }
  }
}
