package io.phenixdb.planner.validate;

import io.phenixdb.planner.function.ConversionCall;
import io.phenixdb.planner.query.LabelUses;
import io.phenixdb.planner.type.EnumSqlType;
import io.phenixdb.storage.type.EnumType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.fun.SqlCase;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.apache.calcite.sql.validate.SqlValidator;
import org.jspecify.annotations.Nullable;

/** Finds where a validated query uses the labels of one enumeration. Confined to one thread. */
public final class LabelFinder {
  private final SqlValidator validator;
  private final EnumType enumeration;
  private final Set<SqlParserPos> positions = new HashSet<>();
  private boolean asText;

  private LabelFinder(SqlValidator validator, EnumType enumeration) {
    this.validator = validator;
    this.enumeration = enumeration;
  }

  /** The uses in a query that a validator has returned. */
  public static LabelUses in(SqlNode query, SqlValidator validator, EnumType enumeration) {
    LabelFinder uses = new LabelFinder(validator, enumeration);
    uses.visit(query);
    return new LabelUses(uses.positions, uses.asText);
  }

  private void visit(@Nullable SqlNode node) {
    if (node instanceof SqlNodeList list) {
      list.forEach(this::visit);
    } else if (node instanceof SqlCall call) {
      inspect(call);
      call.getOperandList().forEach(this::visit);
    }
  }

  private void inspect(SqlCall call) {
    RelDataType type = validator.getValidatedNodeTypeIfKnown(call);
    if (type != null && type.isStruct()) {
      for (int i = 0; i < type.getFieldCount(); i++) {
        if (hasLabels(type.getFieldList().get(i).getType())) {
          markColumn(call, i);
        }
      }
    } else if (hasLabels(type)) {
      results(call).forEach(this::mark);
    } else if (call.getOperandList().stream().anyMatch(this::hasLabels)) {
      if (type != null && SqlTypeUtil.isCharacter(type)) {
        asText = true;
      } else {
        call.getOperandList().forEach(this::mark);
      }
    }
  }

  /** The operands that a call may return; a CASE does not return its conditions. */
  private static List<@Nullable SqlNode> results(SqlCall call) {
    return call instanceof SqlCase choice
        ? Arrays.asList(choice.getThenOperands(), choice.getElseOperand())
        : new ArrayList<>(call.getOperandList());
  }

  /** Notes the strings that are the value of an expression. */
  private void mark(@Nullable SqlNode value) {
    switch (value) {
      case SqlCharStringLiteral literal -> positions.add(literal.getParserPosition());
      case SqlNodeList list -> list.forEach(this::mark);
      case SqlCall call when passesValuesOn(call) -> results(call).forEach(this::mark);
      case null, default -> {}
    }
  }

  private static boolean passesValuesOn(SqlCall call) {
    return switch (call.getKind()) {
      case CASE, COALESCE, CAST, AS, ARRAY_VALUE_CONSTRUCTOR -> true;
      default -> call.getOperator() instanceof ConversionCall;
    };
  }

  /** Notes the strings in a column of a set operation or of VALUES. */
  private void markColumn(SqlNode query, int column) {
    if (query instanceof SqlSelect select && column < select.getSelectList().size()) {
      mark(select.getSelectList().get(column));
    } else if (query instanceof SqlCall row && row.getKind() == SqlKind.ROW) {
      mark(row.operand(column));
    } else if (query instanceof SqlCall call
        && (call.isA(SqlKind.SET_QUERY) || call.getKind() == SqlKind.VALUES)) {
      call.getOperandList().forEach(operand -> markColumn(operand, column));
    }
  }

  private boolean hasLabels(@Nullable SqlNode node) {
    return node != null && hasLabels(validator.getValidatedNodeTypeIfKnown(node));
  }

  private boolean hasLabels(@Nullable RelDataType type) {
    return type instanceof EnumSqlType labels
        ? labels.enumeration().id() == enumeration.id()
        : type != null && hasLabels(type.getComponentType());
  }
}
