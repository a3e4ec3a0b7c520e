package io.phenixdb.planner.optimizer.adapter.file;

import io.phenixdb.parser.PhenixParser;
import io.phenixdb.parser.file.FileCall;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.file.FileColumn;
import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileOptions;
import io.phenixdb.planner.catalog.file.FileRequest;
import io.phenixdb.planner.catalog.file.FileTable;
import io.phenixdb.planner.catalog.file.FileTables;
import io.phenixdb.planner.catalog.registered.RegisteredFunctions;
import io.phenixdb.planner.catalog.registered.StoredCalls;
import io.phenixdb.planner.logical.lookup.UserFunctionNames;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.access.PredefinedRole;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** Resolves the calls of the functions that read files, such as {@code read_csv}. Stateless. */
public final class FileRewriter {
  /** The older name of {@code read_parquet}. */
  private static final String PARQUET_SCAN = "parquet_scan";

  private FileRewriter() {}

  /**
   * The statement with every file resolved; the same object when there was none.
   *
   * @param types tells what a type means that options name
   * @throws DatabaseException 42501 when the user may not read files, 0A000 for a file that is no
   *     literal, 22023 for unknown options, and what {@link FileTables#find} raises
   */
  public static SqlNode rewrite(
      SqlNode root,
      PlanningContext context,
      FileTables files,
      RegisteredFunctions registered,
      Function<SqlDataTypeSpec, DataType> types) {
    return Calls.withFunctions(
        root,
        call -> function(call, context, registered),
        call -> resolve(call, context, files, types));
  }

  /** The call in {@code TABLE(read_csv(...))} unless it means a user's function; else null. */
  private static @Nullable SqlCall function(
      SqlCall call, PlanningContext context, RegisteredFunctions registered) {
    return call.getKind() == SqlKind.COLLECTION_TABLE
            && call.operand(0) instanceof SqlCall function
            && !(function.getOperator() instanceof FileFunction)
            && namesFormat(function.getOperator().getName().toLowerCase(Locale.ROOT))
            && UserFunctionNames.find(function, context) == null
            && StoredCalls.visible(
                    registered, function.getOperator().getName(), context.resolution().binding())
                .isEmpty()
        ? function
        : null;
  }

  /** Whether a name in lower case is that of a function that reads files. */
  public static boolean readsFiles(String function, FileTables files) {
    return namesFormat(function)
        && (format(function).isEmpty() || files.hasFormat(format(function)));
  }

  private static boolean namesFormat(String function) {
    return function.startsWith("read_") || function.equals(PARQUET_SCAN);
  }

  private static SqlNode resolve(
      SqlCall call,
      PlanningContext context,
      FileTables files,
      Function<SqlDataTypeSpec, DataType> types) {

    String function = call.getOperator().getName().toLowerCase(Locale.ROOT);
    if (call.operandCount() == 0 || call.operand(0) instanceof SqlNumericLiteral) {
      throw StatementErrors.at(
          call, SqlState.UNDEFINED_FUNCTION, function + " takes the name of a file");
    }
    new AccessCheck(context)
        .requireExternalAccess(PredefinedRole.READ_SERVER_FILES, "read files of the server");
    Map<FileOption, SqlNode> given = new EnumMap<>(FileOption.class);
    for (SqlNode operand : call.getOperandList().subList(1, call.operandCount())) {
      option(operand, function, given);
    }
    for (SqlNode value :
        Stream.concat(Stream.of(call.<SqlNode>operand(0)), given.values().stream()).toList()) {
      if (Calls.names(value).stream().anyMatch(word -> context.isVariable(word.names))) {
        throw StatementErrors.unsupported(
            value,
            "a file and its options cannot be variables",
            "build the statement with EXECUTE");
      }
    }
    SqlNode format = given.remove(FileOption.FORMAT);
    SqlNode columns = given.getOrDefault(FileOption.COLUMNS, given.get(FileOption.TYPES));
    Map<FileOption, List<String>> options = new EnumMap<>(FileOption.class);
    given.forEach((option, value) -> options.put(option, OptionTexts.of(value)));
    List<String> names = OptionTexts.of(call.operand(0));
    FileTable file =
        files.find(
            new FileRequest(
                names,
                format == null ? format(function) : OptionTexts.single(format),
                new FileOptions(options),
                columns == null ? List.of() : columns(columns, types)));
    SqlParserPos position = call.getParserPosition();
    return SqlStdOperatorTable.AS.createCall(
        position,
        new FileFunction(file).table(position, List.of()),
        new SqlIdentifier(alias(function, names), position));
  }

  /** Columns of {@code {'id': 'BIGINT'}}; those of {@code ['BIGINT']} have no names. */
  private static List<FileColumn> columns(
      SqlNode value, Function<SqlDataTypeSpec, DataType> types) {
    List<String> texts = OptionTexts.of(value);
    int step = value.getKind() == SqlKind.MAP_VALUE_CONSTRUCTOR ? 2 : 1;
    List<FileColumn> columns = new ArrayList<>();
    for (int i = 0; i < texts.size(); i += step) {
      SqlDataTypeSpec type = PhenixParser.parseType(texts.get(i + step - 1));
      columns.add(new FileColumn(step == 2 ? texts.get(i) : "", types.apply(type)));
    }
    return columns;
  }

  /** The format that a function is named after; empty when the file's name tells it. */
  private static String format(String function) {
    return switch (function) {
      case FileCall.ANY_FORMAT -> "";
      case PARQUET_SCAN -> "parquet";
      case "read_ndjson", "read_ndjson_auto" -> "json";
      default -> function.replaceFirst("^read_", "").replaceFirst("_auto$", "");
    };
  }

  /** A file is known by its name without folder and endings, as a table is by its name. */
  private static String alias(String function, List<String> names) {
    String name = names.isEmpty() ? "" : names.getFirst().replaceFirst(".*[/\\\\]", "");
    String stem = name.replaceFirst("\\..*", "").toLowerCase(Locale.ROOT);
    return names.size() != 1 || stem.isEmpty() || stem.indexOf('*') >= 0 ? function : stem;
  }

  private static void option(SqlNode operand, String function, Map<FileOption, SqlNode> options) {
    boolean named = operand.getKind() == SqlKind.ARGUMENT_ASSIGNMENT;
    String name =
        named || operand.getKind() == SqlKind.EQUALS
            ? optionName(((SqlCall) operand).operand(named ? 1 : 0))
            : null;
    if (name == null) {
      throw StatementErrors.at(
          operand,
          SqlState.UNDEFINED_FUNCTION,
          function + " takes its options by name",
          "write " + function + "('file', header = true), and several files as ['a', 'b']");
    }
    FileOption option = FileOption.named(name);
    if (option == null) {
      throw StatementErrors.at(
          operand,
          SqlState.INVALID_ARGUMENT,
          function + " has no option " + name,
          "the options are " + FileOption.list(Arrays.asList(FileOption.values())));
    }
    if (options.put(option, ((SqlCall) operand).operand(named ? 0 : 1)) != null) {
      throw StatementErrors.at(
          operand, SqlState.SYNTAX_ERROR, "option " + option.text() + " appears twice");
    }
  }

  /** In {@code null = 'NA'} the name is parsed as a literal. Null for a node that is no name. */
  private static @Nullable String optionName(SqlNode node) {
    if (node instanceof SqlIdentifier name && name.isSimple()) {
      return name.getSimple();
    }
    return SqlUtil.isNullLiteral(node, false) ? "null" : null;
  }
}
