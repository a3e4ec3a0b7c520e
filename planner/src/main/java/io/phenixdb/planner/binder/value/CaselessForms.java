package io.phenixdb.planner.binder.value;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/** The functions that ignore case when they search a CITEXT. Used for one call. */
record CaselessForms(Functions functions, Call call) {
  /** How many leading arguments must be CITEXT or untyped. Beside a TEXT, case counts. */
  private static final Map<String, Integer> SEARCHED =
      Map.of(
          "STRPOS",
          2,
          "REPLACE",
          3,
          "SPLIT_PART",
          2,
          "TRANSLATE",
          2,
          "TRANSLATE3",
          2,
          "REGEXP_MATCH",
          2,
          "REGEXP_MATCH_ROWS",
          2,
          "REGEXP_REPLACE",
          2,
          "REGEXP_SPLIT_TO_ARRAY",
          2);

  /** The bound call; null if it is none of these. */
  @Nullable RexNode bind() {
    if (!(SEARCHED.get(call.name()) instanceof Integer count) || call.size() < count) {
      return null;
    }
    List<RexNode> typed =
        call.arguments().subList(0, count).stream()
            .filter(each -> !Expressions.isFlexible(each))
            .toList();
    if (typed.isEmpty()
        || !typed.stream().allMatch(each -> Expressions.typeOf(each).is(ExtendedKind.CITEXT))) {
      return null;
    }
    RexNode text = text(0);
    return switch (call.name()) {
      case "STRPOS" ->
          call.size() == 2 ? apply("STRPOS", apply("LOWER", text), apply("LOWER", text(1))) : null;
      case "REPLACE" ->
          call.size() == 3
              ? apply("REGEXP_REPLACE", text, quoted(), text(2), constant("gi"))
              : null;
      case "SPLIT_PART" ->
          call.size() == 3
              ? apply(
                  "ITEM",
                  apply("REGEXP_SPLIT_TO_ARRAY", text, quoted(), constant("i")),
                  call.get(2))
              : null;
      case "TRANSLATE", "TRANSLATE3" ->
          call.size() == 3
              ? apply(
                  "TRANSLATE",
                  apply("TRANSLATE", text, apply("LOWER", text(1)), text(2)),
                  apply("UPPER", text(1)),
                  text(2))
              : null;
      case "REGEXP_REPLACE" -> withFlag(3);
      default -> withFlag(2);
    };
  }

  /** The call with the flag i before its own flags, among which c cancels it. */
  private @Nullable RexNode withFlag(int position) {
    boolean flagged = call.size() == position + 1 && !call.type(position).isNumeric();
    if (!flagged && call.size() != position) {
      return null;
    }
    List<RexNode> arguments = new ArrayList<>();
    for (int i = 0; i < position; i++) {
      arguments.add(text(i));
    }
    arguments.add(flagged ? apply("||", constant("i"), text(position)) : constant("i"));
    return functions.call(new Call(call.name(), arguments, call.place()));
  }

  /** A regular expression that matches the second argument. */
  private RexNode quoted() {
    return apply(
        "REGEXP_REPLACE", text(1), constant("([^a-zA-Z_0-9])"), constant("\\\\\\1"), constant("g"));
  }

  private RexNode text(int position) {
    return functions.coercion().convert(call.get(position), DataType.VARCHAR);
  }

  private RexNode constant(String text) {
    return functions.make().text(text);
  }

  private RexNode apply(String function, RexNode... arguments) {
    return functions.call(call.to(function, arguments));
  }
}
