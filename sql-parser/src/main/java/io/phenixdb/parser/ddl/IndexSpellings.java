package io.phenixdb.parser.ddl;

import io.phenixdb.parser.error.ParseError;
import io.phenixdb.parser.tree.OptionEntry;
import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.vector.DistanceMetric;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** Turns PostgreSQL's spellings of vector and full-text indexes into our statements. */
public final class IndexSpellings {

  private static final BigDecimal ONE_HUNDRED = BigDecimal.valueOf(100);
  private static final int MAX_SIGNATURE_BYTES = 2024;

  /** Operator classes of PostgreSQL for the order that an index has anyway. */
  private static final Pattern ORDER =
      Pattern.compile(
          "(?:text|varchar|bpchar)(?:_pattern)?_ops|(?:int[248]|float[48]|numeric|date|bool|uuid"
              + "|time|timetz|timestamp|timestamptz|bytea|enum|array|interval|name|char|oid|inet|cidr|macaddr|money|bit|varbit|jsonb|citext|range|record)_ops");

  private IndexSpellings() {}

  /** Returns whether an operator class compares as its type does. */
  public static boolean isDefaultOrder(String operatorClass) {
    return ORDER.matcher(operatorClass).matches();
  }

  /** Returns the method of {@code USING name} in CREATE VECTOR INDEX. */
  public static CreateVectorIndex.Method method(SqlIdentifier name) {
    return find(name)
        .orElseThrow(() ->
            ParseError.syntax(
                name.getParserPosition(),
                "unknown method of a vector index: " + name.getSimple(),
                "use RPI, HNSW or IVF_PQ"));
  }

  private static Optional<CreateVectorIndex.Method> find(SqlIdentifier name) {
    return switch (name.getSimple().toLowerCase(Locale.ROOT)) {
      case "rpi" -> Optional.of(CreateVectorIndex.Method.RPI);
      case "hnsw" -> Optional.of(CreateVectorIndex.Method.HNSW);
      // pgvector's ivfflat has lists without codes; it takes the same option and answers the same.
      case "ivf_pq", "ivfpq", "ivfflat" -> Optional.of(CreateVectorIndex.Method.IVF_PQ);
      default -> Optional.empty();
    };
  }

  /** Returns a target accuracy that is null or from 1 to 100. */
  public static @Nullable SqlNode checkAccuracy(@Nullable SqlNode percent) {
    if (percent instanceof SqlNumericLiteral literal) {
      BigDecimal value = literal.bigDecimalValue();
      if (value == null
          || value.compareTo(BigDecimal.ONE) < 0
          || value.compareTo(ONE_HUNDRED) > 0) {
        throw ParseError.syntax(
            percent.getParserPosition(),
            "the target accuracy is " + literal.toValue(),
            "it is a recall in percent, from 1 to 100");
      }
    }
    return percent;
  }

  /**
   * Refuses the options of an operator class, except the size of GiST's signatures, which is a
   * hint.
   */
  public static void checkClassOptions(SqlNodeList options) {
    Set<String> unused = new HashSet<>(Set.of("siglen"));
    for (SqlNode node : options) {
      OptionEntry option = (OptionEntry) node;
      if (!unused.remove(option.name()) || !isSignatureLength(option.value)) {
        throw ParseError.unsupported(
            node.getParserPosition(),
            "an operator class takes no option but one siglen from 1 to " + MAX_SIGNATURE_BYTES,
            null);
      }
    }
  }

  private static boolean isSignatureLength(@Nullable SqlNode value) {
    return value instanceof SqlLiteral literal
        && literal.toValue() instanceof String digits
        && digits.matches("[1-9][0-9]{0,3}")
        && Integer.parseInt(digits) <= MAX_SIGNATURE_BYTES;
  }

  /** Returns the statement, or the index that its method, expression or class asks for. */
  public static Statement resolve(CreateIndex index) {
    SqlIdentifier method = index.clauses.method();
    CreateTextIndex words = TextIndexSpelling.of(index);
    if (words != null) {
      return words;
    }
    Optional<CreateVectorIndex.Method> vectorMethod =
        method == null ? Optional.empty() : find(method);
    SqlIdentifier operatorClass = index.columns().getFirst().operatorClass;
    Optional<DistanceMetric> metric =
        operatorClass == null
            ? Optional.empty()
            : DistanceMetric.ofOperatorClass(operatorClass.getSimple());
    if (vectorMethod.isEmpty() && metric.isEmpty()) {
      return index;
    }
    return vectorIndex(index, vectorMethod.orElse(CreateVectorIndex.Method.RPI), metric);
  }

  private static CreateVectorIndex vectorIndex(
      CreateIndex index, CreateVectorIndex.Method method, Optional<DistanceMetric> metric) {
    CreateIndex.Clauses clauses = index.clauses;
    IndexColumn column = index.columns().getFirst();
    SqlParserPos position = clauses.columns().getParserPosition();
    if (index.columns().size() != 1) {
      throw ParseError.unsupported(
          position, "a vector index is over one column", "name one column of type VECTOR");
    }
    if (clauses.unique() || column.descending) {
      throw ParseError.unsupported(
          position, "a vector index is neither unique nor ordered", "leave out UNIQUE and DESC");
    }
    SqlIdentifier operatorClass = column.operatorClass;
    if (operatorClass != null && metric.isEmpty()) {
      throw ParseError.syntax(
          operatorClass.getParserPosition(),
          "unknown operator class " + operatorClass.getSimple(),
          "use vector_l2_ops, vector_cosine_ops, vector_ip_ops, vector_l1_ops, bit_hamming_ops or"
              + " bit_jaccard_ops");
    }
    return new CreateVectorIndex(
        index.getParserPosition(),
        new CreateVectorIndex.Clauses(
            clauses.name(),
            clauses.table(),
            column.expression,
            clauses.ifNotExists(),
            clauses.include(),
            method,
            metric.orElse(null),
            null,
            clauses.options(),
            clauses.where()));
  }
}
