package io.phenixdb.planner.statement.ddl.session;

import io.phenixdb.parser.statement.AlterNodes;
import io.phenixdb.parser.statement.AlterSystem;
import io.phenixdb.parser.statement.BeginTransaction;
import io.phenixdb.parser.statement.ChannelStatement;
import io.phenixdb.parser.statement.DiscardState;
import io.phenixdb.parser.statement.LockTables;
import io.phenixdb.parser.statement.MoveShard;
import io.phenixdb.parser.statement.RollbackTransaction;
import io.phenixdb.parser.statement.SetConstraints;
import io.phenixdb.parser.statement.SetDatabaseOption;
import io.phenixdb.parser.statement.SetParameter;
import io.phenixdb.parser.statement.SetTransaction;
import io.phenixdb.parser.statement.TransactionMode;
import io.phenixdb.parser.statement.UseSchema;
import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.Options;
import io.phenixdb.planner.statement.ddl.table.TableDraft;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.ShardSetting;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.LockMode;
import io.phenixdb.storage.engine.NodeChange;
import io.phenixdb.storage.engine.PlacementChange;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlIntervalLiteral;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/** Plans transactions and settings. */
public record SessionPlanner(DdlScope scope) {

  /** Plans BEGIN. */
  public static Command begin(BeginTransaction statement) {
    TransactionMode mode = statement.mode;
    return new Command.Begin(isolation(mode.isolation()), mode.readOnly(), mode.deferrable());
  }

  /** Plans ROLLBACK. */
  public static Command rollback(RollbackTransaction statement) {
    SqlIdentifier savepoint = statement.savepoint;
    return savepoint == null
        ? new Command.Rollback(statement.chain)
        : new Command.RollbackToSavepoint(CatalogNames.last(savepoint));
  }

  /** Plans LOCK TABLE. */
  public static Command lock(LockTables statement, DdlScope scope) {
    return new Command.LockTables(
        scope.names().wholeTables(statement.tables),
        LockMode.valueOf(statement.mode.name()),
        statement.atOnce,
        true);
  }

  /** Plans LISTEN, UNLISTEN and NOTIFY. */
  public static Command channel(ChannelStatement statement) {
    SqlIdentifier name = statement.channel;
    SqlNode payload = statement.payload;
    if (name == null) {
      return new Command.Unlisten(null);
    }
    String channel = CatalogNames.last(name);
    return switch (statement.kind) {
      case LISTEN -> new Command.Listen(channel);
      case UNLISTEN -> new Command.Unlisten(channel);
      case NOTIFY ->
          new Command.Notify(channel, payload == null ? "" : Options.text(payload, payload));
    };
  }

  /** Plans DISCARD. */
  public static Command discard(DiscardState statement) {
    DiscardState.Part part = statement.part;
    boolean all = part == DiscardState.Part.ALL;
    return new Command.Discard(
        all || part == DiscardState.Part.PLANS,
        all || part == DiscardState.Part.SEQUENCES,
        all || part == DiscardState.Part.TEMPORARY,
        all);
  }

  /** Plans SET CONSTRAINTS. */
  public Command constraints(SetConstraints statement) {
    List<QualifiedName> names = new ArrayList<>();
    for (SqlNode written : statement.names) {
      SqlIdentifier name = (SqlIdentifier) written;
      QualifiedName found =
          scope.context().find(name.names, each -> isDeferrable(each) == null ? null : each);
      if (found == null) {
        throw StatementErrors.at(
            name,
            SqlState.UNDEFINED_OBJECT,
            "constraint \"" + CatalogNames.text(name) + "\" does not exist");
      }
      if (statement.deferred && Boolean.FALSE.equals(isDeferrable(found))) {
        throw StatementErrors.at(
            name,
            SqlState.WRONG_OBJECT_TYPE,
            "constraint \"" + found.name() + "\" is not deferrable");
      }
      names.add(found);
    }
    return new Command.SetConstraints(names, statement.deferred);
  }

  /** Whether a constraint of a schema is deferrable; null for an unknown name. */
  private @Nullable Boolean isDeferrable(QualifiedName name) {
    Boolean found = null;
    for (TableDefinition table : scope.catalog().tables().values()) {
      if (!table.name().schema().equals(name.schema())) {
        continue;
      }
      if (scope.catalog().index(name) instanceof IndexDefinition index
          && index.constraint() != null) {
        return index.constraint().deferrable();
      }
      if (table.foreignKeys().stream()
              .anyMatch(key -> key.deferrable() && key.name().equals(name.name()))
          || scope.catalog().triggersOf(table.id()).stream()
              .anyMatch(
                  trigger -> trigger.traits().deferrable() && trigger.name().equals(name.name()))) {
        return true;
      }
      found = new TableDraft(table).isConstraint(name.name()) ? Boolean.FALSE : found;
    }
    return found;
  }

  /** Plans SET TRANSACTION. */
  public static Command transaction(SetTransaction statement) {
    TransactionMode mode = statement.mode;
    return new Command.SetTransaction(
        isolation(mode.isolation()), mode.readOnly(), statement.session);
  }

  /** REPEATABLE READ is served by snapshot isolation. */
  private static @Nullable IsolationLevel isolation(TransactionMode.@Nullable Isolation level) {
    return switch (level) {
      case null -> null;
      case READ_UNCOMMITTED -> IsolationLevel.READ_UNCOMMITTED;
      case READ_COMMITTED -> IsolationLevel.READ_COMMITTED;
      case REPEATABLE_READ, SNAPSHOT -> IsolationLevel.SNAPSHOT;
      case SERIALIZABLE -> IsolationLevel.SERIALIZABLE;
    };
  }

  /** Plans SET. */
  public Command set(SetParameter statement) {
    String name = optionName(statement.name);
    Command change = change(statement, name);
    return statement.local ? new Command.SetLocal(change) : change;
  }

  /** The text that SET gives a setting; null for its default. A schema need not exist. */
  public @Nullable String value(SetParameter statement) {
    SqlNode value = statement.value;
    String name = optionName(statement.name);
    if (value == null) {
      return null;
    }
    if (name.equals("timezone") && value instanceof SqlIntervalLiteral interval) {
      return zoneOf(interval);
    }
    String text = Options.text(value, value);
    if (name.equals("search_path")) {
      return text.isEmpty() || (value instanceof SqlLiteral && text.contains(","))
          ? text
          : Identifiers.text(text);
    }
    return statement.isOn() ? "on" : text;
  }

  /** An interval east of Greenwich as POSIX names it, which every session reads alike. */
  private static String zoneOf(SqlIntervalLiteral interval) {
    long minutes = interval.getValueAs(Long.class) / 60_000;
    String size =
        String.format(Locale.ROOT, "%02d:%02d", Math.abs(minutes) / 60, Math.abs(minutes) % 60);
    return minutes < 0 ? "<-" + size + ">+" + size : "<+" + size + ">-" + size;
  }

  private Command change(SetParameter statement, String name) {
    SqlNode value = statement.value;
    if (value != null && (name.equals("schema") || name.equals("search_path"))) {
      String text = Options.text(value, value);

      return name.equals("search_path")
          ? new Command.SetOption(name, value(statement))
          : schema(value, text);
    }

    if (name.equals("role")) {
      String role = value == null ? "none" : Options.text(value, value);
      return new Command.SetRole(role.equals("none") ? null : role);
    }
    return new Command.SetOption(name, value(statement));
  }

  /** ALTER SYSTEM. */
  public static Command system(AlterSystem statement) {
    SqlIdentifier name = statement.name;
    SqlNode value = statement.value;
    return new Command.AlterSystem(
        name == null ? null : optionName(name),
        value == null ? null : Options.text(value, value),
        statement.database instanceof SqlIdentifier database ? database.getSimple() : null);
  }

  /** ALTER DATABASE {ADD | DRAIN | DROP | REPLACE} NODE. */
  public static Command nodes(AlterNodes statement) {
    SqlNode dropped = statement.dropped;
    SqlNode added = statement.added;
    SqlNode address = statement.address;
    SqlNode drained = statement.drained;
    return new Command.ChangeNodes(
        new NodeChange(
            dropped == null ? null : Options.text(dropped, dropped),
            added == null ? null : Options.text(added, added),
            address == null ? "" : Options.text(address, address),
            drained == null ? null : Options.text(drained, drained)));
  }

  /** ALTER DATABASE MOVE SHARD. */
  public static Command moveShard(MoveShard statement) {
    SqlNode from = statement.from;
    SqlNode to = statement.to;
    return new Command.PlaceShards(
        new PlacementChange.Move(
            statement.shard, from == null ? null : Options.text(from, from), Options.text(to, to)));
  }

  /** ALTER DATABASE SET. */
  public static Command databaseOption(SetDatabaseOption statement) {
    ShardSetting setting = ShardSetting.named(optionName(statement.name));
    int value =
        switch (statement.value) {
          case null -> setting.in(Map.of());
          case SqlLiteral literal -> setting.parse(String.valueOf(literal.toValue()));
          case SqlNode other -> setting.parse(other.toString());
        };
    return new Command.PlaceShards(new PlacementChange.Configure(setting, value));
  }

  /** The name of a setting, in lower case. */
  public static String optionName(SqlIdentifier name) {
    return CatalogNames.text(name).toLowerCase(Locale.ROOT);
  }

  /** Plans USE. */
  public Command use(UseSchema statement) {
    return schema(statement.schema, CatalogNames.last(statement.schema));
  }

  private Command schema(SqlNode place, String written) {
    // An empty search path, as dumps set it, leaves names with a schema alone.
    String name = written.isEmpty() ? "" : scope.context().schemaNamed(written);
    if (!name.isEmpty()
        && !CatalogNames.SYSTEM_SCHEMAS.contains(name)
        && !scope.catalog().schemas().contains(name)) {
      throw StatementErrors.at(
          place, SqlState.INVALID_SCHEMA_NAME, "schema \"" + name + "\" does not exist");
    }
    return new Command.SetSchema(name);
  }
}
