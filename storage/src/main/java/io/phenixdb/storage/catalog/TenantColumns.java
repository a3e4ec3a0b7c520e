package io.phenixdb.storage.catalog;

import io.phenixdb.storage.catalog.access.RowPolicy;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the column that tells to which tenant a row belongs. Policies are read in their canonical
 * text, in which keywords are in upper case and operators stand between single blanks. Stateless.
 */
public final class TenantColumns {
  /** The name of the table option that declares the column. */
  public static final String OPTION = "tenant_column";

  /** Compiled when the first policy is read, which most programs never do. */
  private static final class Patterns {
    private static final String NAME = "(?:\"(?:[^\"]|\"\")++\"|[\\p{L}_][\\p{L}\\p{N}_$]*+)";
    private static final String COLUMN =
        "(?:CAST\\()?(?:%1$s\\.)*(%1$s)(?: AS [^()]+(?:\\([^()]*\\))?\\))?".formatted(NAME);
    private static final String SESSION =
        ".*\\b(?:current_setting\\(|(?:CURRENT_USER|SESSION_USER|CURRENT_ROLE|USER)\\b).*";
    static final Pattern COLUMN_FIRST =
        Pattern.compile("\\(*" + COLUMN + " (?:=|IN|IS NOT DISTINCT FROM) " + SESSION);
    static final Pattern COLUMN_LAST =
        Pattern.compile(
            "(?!\\(*NOT )" + SESSION + " (?:=|IS NOT DISTINCT FROM) " + COLUMN + "\\)*");
    static final Pattern TOKEN = Pattern.compile("'(?:[^']|'')*+'|" + NAME + "|.", Pattern.DOTALL);
  }

  private TenantColumns() {}

  /** Whether the values of a type can name tenants. */
  public static boolean accepts(DataType type) {
    return switch (type.kind()) {
      case TINYINT, SMALLINT, INTEGER, BIGINT, CHAR, VARCHAR, UUID -> true;
      default -> false;
    };
  }

  /** The tenant in a row of a tenant column, as a cast to text gives it; null for NULL. */
  public static @Nullable String name(ColumnVector column, int row) {
    if (column.isNull(row)) {
      return null;
    }
    if (!(column instanceof BytesColumn bytes)) {
      return Long.toString(((LongColumn) column).get(row));
    }
    return switch (column.type().kind()) {
      case UUID -> {
        ByteBuffer value = ByteBuffer.wrap(bytes.get(row));
        yield new UUID(value.getLong(), value.getLong()).toString();
      }
      case CHAR -> bytes.string(row).stripTrailing();
      default -> bytes.string(row);
    };
  }

  /** The column that the option of a table names, or null. */
  public static @Nullable ColumnDefinition declared(TableDefinition table) {
    return table.columns().stream().filter(ColumnDefinition::tenant).findFirst().orElse(null);
  }

  /** See {@link Catalog#tenantColumn}. */
  static @Nullable ColumnDefinition of(TableDefinition table, Catalog catalog) {
    if (HistoryTable.ownerOf(table, catalog) instanceof TableDefinition owner) {
      return of(owner, catalog);
    }
    if (declared(table) instanceof ColumnDefinition column) {
      return accepts(column.type()) ? column : null;
    }
    if (!catalog.rowPolicies().security(table.id()).enabled()) {
      return null;
    }
    return catalog.rowPolicies().of(table.id()).stream()
        .filter(policy ->
            policy.command() == RowPolicy.Command.ALL
                || policy.command() == RowPolicy.Command.SELECT)
        .sorted(Comparator.comparing(RowPolicy::permissive).thenComparing(RowPolicy::name))
        .map(RowPolicy::using)
        .filter(Objects::nonNull)
        .flatMap(TenantColumns::comparisons)
        .flatMap(comparison -> comparedColumn(comparison).stream())
        .map(table::columnOrdinal)
        .filter(ordinal -> ordinal >= 0)
        .map(table.columns()::get)
        .filter(column -> accepts(column.type()))
        .findFirst()
        .orElse(null);
  }

  /** The operands of AND and OR, without the content of strings and the FROM of subqueries. */
  private static Stream<String> comparisons(String condition) {
    Stream.Builder<String> all = Stream.builder();
    StringBuilder current = new StringBuilder();
    int skippedDepth = 0;
    for (String token :
        Patterns.TOKEN.matcher(condition).results().map(MatchResult::group).toList()) {
      if (skippedDepth > 0) {
        skippedDepth += token.equals("(") ? 1 : token.equals(")") ? -1 : 0;
      } else if (token.equals("FROM") && !current.toString().endsWith("DISTINCT ")) {
        skippedDepth = 1;
      } else if (token.equals("AND") || token.equals("OR")) {
        all.add(current.toString().strip());
        current.setLength(0);
      } else {
        current.append(token.startsWith("'") ? "''" : token);
      }
    }
    return all.add(current.toString().strip()).build();
  }

  private static Optional<String> comparedColumn(String comparison) {
    return Stream.of(Patterns.COLUMN_FIRST, Patterns.COLUMN_LAST)
        .map(pattern -> pattern.matcher(comparison))
        .filter(Matcher::matches)
        .map(match -> match.group(1))
        .map(name ->
            name.startsWith("\"")
                ? name.substring(1, name.length() - 1).replace("\"\"", "\"")
                : name)
        .findFirst();
  }
}
