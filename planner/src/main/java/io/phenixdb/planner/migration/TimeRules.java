package io.phenixdb.planner.migration;

import io.phenixdb.parser.datetime.IntervalText;
import io.phenixdb.parser.expression.IntervalLiterals;
import io.phenixdb.parser.type.IntervalTypeNameSpec;
import io.phenixdb.planner.binder.value.IntervalTypes;
import io.phenixdb.planner.catalog.builtin.Parameters;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.planner.logical.type.DatetimeField;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.catalog.StoredText;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.calcite.avatica.util.TimeUnit;
import org.apache.calcite.avatica.util.TimeUnitRange;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlIntervalLiteral;
import org.apache.calcite.sql.SqlIntervalQualifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUnknownLiteral;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** Restores the types of computed dates and intervals, and the clock of a statement. Stateless. */
final class TimeRules {
  private static final long MICROS_PER_DAY = 86_400_000_000L;

  /** The text of an interval whose leading minus applied to all fields. */
  private static final String ALL_NEGATIVE = "^\\s*-(\\d+(-\\d+)?\\s[\\d\\s:.]+)$";

  /** The first parameters of MAKE_INTERVAL, which make months and then days. */
  private static final List<String> DATE_FIELDS = List.of("years", "months", "weeks", "days");

  private static final Map<String, DataType> CLOCKS =
      Map.of(
          "NOW", DataType.TIMESTAMP_TZ,
          "CURRENT_TIMESTAMP", DataType.TIMESTAMP_TZ,
          "TRANSACTION_TIMESTAMP", DataType.TIMESTAMP_TZ,
          "LOCALTIMESTAMP", DataType.TIMESTAMP,
          "CURRENT_DATE", DataType.DATE,
          "CURRENT_TIME", DataType.TIME,
          "LOCALTIME", DataType.TIME);

  /** The fields of an interval that is one number: either months, or days and time. */
  private record Fields(boolean days, boolean time) {
    static final Fields MONTHS = new Fields(false, false);

    String sql() {
      return days ? time ? "DAY TO SECOND" : "DAY" : time ? "HOUR TO SECOND" : "MONTH";
    }

    static Fields of(IntervalText value) {
      return value.months() != 0
          ? MONTHS
          : new Fields(value.days() != 0 || value.micros() == 0, value.micros() != 0);
    }

    static Fields ofUnit(String unit) {
      return switch (unit.toUpperCase(Locale.ROOT)) {
        case "MILLENNIUM", "CENTURY", "DECADE", "YEAR", "QUARTER", "MONTH" -> MONTHS;
        case "WEEK", "DAY" -> new Fields(true, false);
        default -> new Fields(false, true);
      };
    }
  }

  private TimeRules() {}

  static void rewrite(Site site) {
    if (site.has(Semantics.COMMON_FORMS)
        && site.name.equals("-")
        && site.type(0).kind() == TypeKind.TIME
        && site.type(1).kind() == TypeKind.TIME) {
      narrow(site, new Fields(true, true));
    } else if (site.has(Semantics.STANDARD)) {
      if (site.node instanceof SqlLiteral literal) {
        literal(site, literal);
      }
      clock(site);
      call(site);
    }
  }

  private static void call(Site site) {
    switch (site.name) {
      case "+", "-", "*", "/" -> {
        if (site.operands.size() == 2) {
          arithmetic(site);
        }
      }
      case "SUM", "AVG" -> {
        if (site.name.equals("AVG") && Fields.MONTHS.equals(fields(site, 0))) {
          site.edit(site.node, each -> Trees.call("date_trunc", Trees.text("month"), each));
        }
        narrow(site, fields(site, 0));
      }
      case "INTERVAL" ->
          narrow(site, site.text(1) instanceof String unit ? Fields.ofUnit(unit) : null);
      case "MAKE_INTERVAL" -> narrow(site, madeFields(site));
      case "CAST", "TRY_CAST" -> cast(site);
      case "TIMESTAMPADD" -> {
        if (site.type(2).kind() == TypeKind.DATE
            && site.text(0) instanceof String unit
            && !Fields.ofUnit(unit).time()) {
          site.restore(DataType.DATE);
        }
      }
      case "EXTRACT", "DATE_PART" -> extract(site);
      case "DATE_TRUNC" -> truncate(site, 1);
      case "FLOOR" -> truncate(site, 0);
      case "TIMEZONE" -> {
        if (site.type(1).kind() == TypeKind.DATE) {
          site.cast(site.operands.get(1), DataType.TIMESTAMP);
        }
      }
      case "GENERATE_SERIES" -> series(site);
      default -> keepSeriesName(site);
    }
  }

  /** A function in FROM without an alias gives its name to the table and the column. */
  private static void keepSeriesName(Site site) {
    SqlNode inner = site.node;
    while (inner.getKind() == SqlKind.LATERAL || inner.getKind() == SqlKind.COLLECTION_TABLE) {
      inner = Site.children(inner).getFirst();
    }
    if (!inner.equals(site.node)
        && Site.nameOf(inner).equals("GENERATE_DATES")
        && (site.parent instanceof SqlSelect || site.parent instanceof SqlJoin)) {
      site.edit(site.node, each -> Trees.as(each, "generate_series"));
    }
  }

  /** A tier policy runs in a transaction of its own, and is recognized by its form. */
  private static void clock(Site site) {
    String name =
        site.node instanceof SqlIdentifier word && word.isSimple() && !word.isComponentQuoted(0)
            ? word.getSimple().toUpperCase(Locale.ROOT)
            : site.name;
    if (CLOCKS.get(name) instanceof DataType type
        && site.trace.value(site.node) instanceof RexCall
        && site.trace.text.kind() != StoredText.Kind.TIER_POLICY) {
      DataType exact =
          !site.operands.isEmpty() && site.type().kind() == type.kind() ? site.type() : type;
      site.edit(site.node, _ -> Trees.call("statement_timestamp"));
      if (!exact.equals(DataType.TIMESTAMP_TZ)) {
        site.cast(site.node, exact);
      }
    }
  }

  /** A leading minus applied to all fields, SECOND(n) did not round, and 24 hours were a day. */
  private static void literal(Site site, SqlLiteral literal) {
    IntervalText value;
    boolean respelled;
    if (literal instanceof SqlIntervalLiteral interval) {
      SqlIntervalLiteral.IntervalValue written =
          interval.getValueAs(SqlIntervalLiteral.IntervalValue.class);
      TimeUnit unit = written.getIntervalQualifier().getStartUnit();
      value = IntervalLiterals.value(interval);
      respelled =
          (unit == TimeUnit.DAY && written.getIntervalLiteral().contains("-") && value.micros() < 0)
              || (unit == TimeUnit.SECOND
                  && written.getIntervalQualifier().getStartPrecisionPreservingDefault() >= 0);
    } else if (intervalText(site, literal) instanceof String text
        && text.matches(ALL_NEGATIVE)
        && IntervalLiterals.hasAmbiguousSign(text)) {
      value = IntervalText.parse(text);
      respelled = true;
    } else {
      return;
    }
    if (respelled) {
      String exact = "%+d months %+d days %+d microseconds";
      site.edit(
          literal,
          _ ->
              IntervalLiterals.of(
                  SqlParserPos.ZERO,
                  String.format(Locale.ROOT, exact, value.months(), value.days(), value.micros())));
    }
    if (value.months() == 0
        && value.days() == 0
        && Math.abs(value.micros()) >= MICROS_PER_DAY
        && !isOnlyALength(site)) {
      site.wrap(literal, "standard_interval", Trees.text(Fields.of(value).sql()));
    }
  }

  private static @Nullable String intervalText(Site site, SqlLiteral literal) {
    if (literal instanceof SqlUnknownLiteral tagged) {
      return tagged.tag.equals("INTERVAL") ? tagged.getValue() : null;
    }
    return literal instanceof SqlCharStringLiteral
            && site.parent != null
            && (Casts.isMoment(site.type(site.parent))
                || Stream.concat(Stream.of(site.parent), Site.children(site.parent).stream())
                    .anyMatch(each -> Parameters.isAnyInterval(site.type(each))))
        ? literal.getValueAs(String.class)
        : null;
  }

  /** Whether the node is compared, added to a moment, or the width of a bucket or a frame. */
  private static boolean isOnlyALength(Site site) {
    String parent = Site.nameOf(site.parent);
    return site.parent != null
        && (site.parent.isA(SqlKind.COMPARISON)
            || parent.matches("TIME_BUCKET.*|DATE_BIN|PRECEDING|FOLLOWING|TUMBLE|HOP|SESSION")
            || Casts.isMoment(site.type(site.parent)));
  }

  /** The fields of an operand that is one number; else null. */
  private static @Nullable Fields fields(Site site, int operand) {
    return Casts.isInterval(site.type(operand))
            && site.trace.value(site.operands.get(operand)) instanceof RexNode value
        ? new Fields(IntervalTypes.hasDays(value.getType()), IntervalTypes.hasTime(value.getType()))
        : null;
  }

  /** Makes the node an interval of one number again, if it is a full INTERVAL today. */
  private static void narrow(Site site, @Nullable Fields fields) {
    if (fields != null && site.type().is(ExtendedKind.INTERVAL)) {
      site.wrap(site.node, "standard_interval", Trees.text(fields.sql()));
    }
  }

  private static void arithmetic(Site site) {
    int date = site.type(0).kind() == TypeKind.DATE ? 0 : 1;
    if (site.type(date).kind() == TypeKind.DATE) {
      if (site.type().kind() == TypeKind.TIMESTAMP && isWholeDays(site, 1 - date)) {
        site.restore(DataType.DATE);
      }
      return;
    }
    Fields left = fields(site, 0);
    Fields right = fields(site, 1);
    if (left != null && right != null) {
      if (left.equals(Fields.MONTHS) == right.equals(Fields.MONTHS)) {
        narrow(site, new Fields(left.days() || right.days(), left.time() || right.time()));
      }
    } else if ((left == null ? right : left) instanceof Fields scaled) {
      DataType factor = site.type(left == null ? 0 : 1);
      if (site.name.equals("*") && Casts.isInteger(factor)) {
        narrow(site, scaled);
      } else if (factor.isNumeric()
          && factor.extension() == null
          && !scaled.equals(Fields.MONTHS)) {
        narrow(site, new Fields(scaled.days(), true));
      }
    }
  }

  private static boolean isWholeDays(Site site, int operand) {
    if (fields(site, operand) instanceof Fields fields) {
      return !fields.time();
    }
    if (site.text(operand) instanceof String text) {
      return IntervalText.parse(text).micros() == 0;
    }
    return site.type(operand).is(ExtendedKind.INTERVAL)
        && site.trace.value(site.operands.get(operand)) instanceof RexNode value
        && IntervalTypes.isWholeDays(value);
  }

  private static @Nullable Fields madeFields(Site site) {
    boolean months = false;
    boolean days = false;
    boolean time = false;
    List<SqlNode> arguments = Site.children(site.node);
    for (int i = 0; i < arguments.size(); i++) {
      SqlNode argument = arguments.get(i);
      int field =
          argument.getKind() == SqlKind.ARGUMENT_ASSIGNMENT
              ? DATE_FIELDS.indexOf(Site.children(argument).getLast().toString())
              : i;
      if (!site.operands.get(i).toString().equals("0")) {
        months |= field == 0 || field == 1;
        days |= field == 2 || field == 3;
        time |= field < 0 || field >= DATE_FIELDS.size();
      }
    }
    return months ? days || time ? null : Fields.MONTHS : new Fields(days, time || !days);
  }

  /** The fields of a type such as INTERVAL HOUR did not truncate an interval. */
  private static void cast(Site site) {
    if (site.type(0).isCharacter() && Parameters.isAnyInterval(site.type())) {
      replace(site, ALL_NEGATIVE, "\\1 ago");
    } else if (site.type(0).parts().anyMatch(DataType::isCharacter)
        && site.type().parts().anyMatch(Parameters::isAnyInterval)) {
      // In the text of an array, an element with a blank is in quotes.
      String quoted = ALL_NEGATIVE.replace('^', '"').replace('$', '"');
      site.cast(site.operands.getFirst(), DataType.VARCHAR);
      site.wrap(
          site.operands.getFirst(),
          "regexp_replace",
          Trees.text(quoted),
          Trees.text("\"\\1 ago\""),
          Trees.text("g"));
    }
    if (!(site.operands.getLast() instanceof SqlDataTypeSpec type
        && type.getTypeNameSpec() instanceof IntervalTypeNameSpec interval
        && !interval.isPlain()
        && interval.qualifier().timeUnitRange != TimeUnitRange.DAY_TO_SECOND)) {
      return;
    }
    SqlIntervalQualifier range = interval.qualifier();
    if (Parameters.isAnyInterval(site.type(0))
        && site.trace.value(site.operands.getFirst()) instanceof RexNode value) {
      site.edit(site.node, each -> Site.children(each).getFirst());
      if (RexUtil.isConstant(value)
          || (fields(site, 0) instanceof Fields own
              && own.equals(Fields.MONTHS) == range.isYearMonth())) {
        return;
      }
    } else if (site.type(0).isCharacter()) {
      // A number without a unit counted months or days, whatever the fields were.
      String unit = range.isYearMonth() ? "months" : "days";
      replace(site, "((^|\\s)[+-]?[\\d.]+)(\\s*(ago)?)$", "\\1 " + unit + "\\3");
      site.edit(type, _ -> Trees.type(DataType.INTERVAL));
    }
    narrow(
        site,
        range.isYearMonth()
            ? Fields.MONTHS
            : new Fields(
                range.getStartUnit() == TimeUnit.DAY, range.timeUnitRange != TimeUnitRange.DAY));
  }

  private static void replace(Site site, String pattern, String replacement) {
    site.wrap(
        site.operands.getFirst(), "regexp_replace", Trees.text(pattern), Trees.text(replacement));
  }

  /** A field was a DECIMAL with as many fractional digits as the field has. */
  private static void extract(Site site) {
    DatetimeField field = site.text(0) instanceof String name ? DatetimeField.of(name) : null;
    if (field == null) {
      if (site.name.equals("DATE_PART")) {
        site.restore(
            DataType.decimal(DataType.MAX_LONG_DECIMAL_PRECISION, DatetimeField.MAX_SCALE));
      }
      return;
    }
    if (site.name.equals("DATE_PART")) {
      site.edit(
          site.node,
          each ->
              Trees.apply(
                  SqlStdOperatorTable.EXTRACT,
                  new SqlIntervalQualifier(
                      field.name().toLowerCase(Locale.ROOT), SqlParserPos.ZERO),
                  Site.children(each).getLast()));
    }
    site.restore(DataType.decimal(DataType.MAX_LONG_DECIMAL_PRECISION, field.scale()));
  }

  private static void truncate(Site site, int operand) {
    if (site.operands.size() == 2 && site.type(operand).kind() == TypeKind.DATE) {
      site.cast(site.operands.get(operand), DataType.TIMESTAMP);
      site.cast(site.node, DataType.DATE);
    }
  }

  /** A series of dates in steps of whole days or months consisted of dates. */
  private static void series(Site site) {
    if (site.operands.size() == 3
        && Stream.of(0, 1).map(site::type).map(DataType::kind).collect(Collectors.toSet())
            instanceof Set<TypeKind> kinds
        && kinds.contains(TypeKind.DATE)
        && Set.of(TypeKind.DATE, TypeKind.NULL).containsAll(kinds)
        && !site.type(2).is(ExtendedKind.INTERVAL)
        && isWholeDays(site, 2)) {
      site.rename("generate_dates");
    }
  }
}
