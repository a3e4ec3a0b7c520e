package io.phenixdb.executor.command;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.PlanRunner;
import io.phenixdb.executor.session.CommandContext;
import io.phenixdb.executor.session.Identity;
import io.phenixdb.executor.session.Outcome;
import io.phenixdb.executor.session.token.SignedTokens;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.PasswordVerifier;
import io.phenixdb.storage.catalog.access.RoleDefinition;
import io.phenixdb.storage.catalog.access.ScramVerifier;
import io.phenixdb.storage.catalog.access.TokenDefinition;
import io.phenixdb.storage.catalog.access.TokenLimits;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** CREATE TOKEN and REVOKE TOKEN. Thread-safe. */
final class TokenCommands {
  static final List<ResultColumn> COLUMNS =
      Stream.of("token", "name", "expires_at")
          .map(label -> ResultRows.column(label, DataType.VARCHAR))
          .toList();

  private static final Duration MAX_LIFETIME = Duration.ofDays(366);
  private static final int MAX_TOKENS = 10_000;

  /** So that the holder of one token cannot use up the tokens of the database. */
  private static final int MAX_DERIVED_TOKENS = 100;

  private final PlanRunner runner;
  private final SecureRandom random = new SecureRandom();

  TokenCommands(PlanRunner runner) {
    this.runner = runner;
  }

  Outcome create(
      Command.CreateToken create, @Nullable Object[] parameters, CommandContext context) {
    ExecutionContext execution = context.execution(parameters, null);
    List<Object> values = values(create, execution);
    long now = execution.sessions().currentTime().toEpochMilli();
    dropExpired(context.transaction(), now);
    AccessControl access = context.transaction().catalog().access();
    String role = Objects.requireNonNullElse(create.role(), context.session().role());
    TokenLimits limits = context.session().identity().limits().narrowedTo(limits(create, values));
    long expires = now + lifetimeMillis((Long) values.getFirst());
    String parent = "";
    if (context.session().identity().token() instanceof Identity.Token own) {
      require(
          role.equals(context.session().user()), "a token creates tokens only for its own role");
      require(!own.name().isEmpty(), "the token of an identity provider cannot create tokens");
      parent = own.name();
      expires = Math.min(expires, own.expiresMillis());
    } else {
      require(
          manages(context.planning().user(), role, access),
          "only a role itself, a superuser or a role with CREATEROLE may create its tokens");
    }
    requireUsable(role, limits, access);
    requireRoom(parent, access);
    String name =
        Objects.requireNonNullElseGet(
            create.name(), () -> "token_" + HexFormat.of().toHexDigits(random.nextLong()));
    if (!access.needsLogin()) {
      // A token is a way to log in, so the first one turns authentication on.
      CatalogChange change =
          new CatalogChange.PutRole(Objects.requireNonNull(access.role(role)).requiringLogin());
      change(change, context);
      context.createdFirstRole();
    }
    SignedTokens.Signed signed = SignedTokens.sign(name, role, expires, random);
    change(
        new CatalogChange.PutToken(
            new TokenDefinition(
                name,
                role,
                parent,
                expires,
                limits,
                signed.publicKey(),
                scram(signed.text(), role, access))),
        context);
    return Outcome.rows(
        ResultRows.ofText(
            COLUMNS.size(),
            List.of(List.of(signed.text(), name, Instant.ofEpochMilli(expires).toString()))));
  }

  static Outcome revoke(String name, CommandContext context) {
    AccessControl access = context.transaction().catalog().access();
    TokenDefinition token = access.token(name);
    if (token == null) {
      throw new DatabaseException(
          SqlState.UNDEFINED_OBJECT,
          "the token does not exist; sys.tokens lists the names of all tokens");
    }
    if (context.session().identity().token() instanceof Identity.Token own) {
      require(
          !own.name().isEmpty() && access.withDerivedTokens(own.name()).contains(name),
          "a token revokes only itself and the tokens that derive from it");
    } else {
      require(
          manages(context.planning().user(), token.role(), access),
          "only a role itself, a superuser or a role with CREATEROLE may revoke its tokens");
    }
    context.transaction().change(new CatalogChange.DropToken(name));
    return Outcome.DONE;
  }

  /** Whoever may set the password of a role may also manage its tokens. */
  private static boolean manages(String user, String role, AccessControl access) {
    return user.equals(role)
        || access.isSuperuser(user)
        || (access.role(role) instanceof RoleDefinition managed && access.manages(user, managed));
  }

  private static void change(CatalogChange change, CommandContext context) {
    context.lockRoles(List.of(change)).forEach(context.transaction()::change);
    context.transaction().change(change);
  }

  private List<Object> values(Command.CreateToken create, ExecutionContext execution) {
    try (BatchCursor cursor = runner.open(create.values().plan(), execution)) {
      Batch row = Objects.requireNonNull(cursor.next());
      List<Object> values = new ArrayList<>();
      for (int i = 0; i < create.values().columns().size(); i++) {
        Object value = BoxedValues.get(row.column(i), 0);
        if (value == null) {
          throw invalid("the lifetime, the rate and the settings of a token cannot be NULL");
        }
        values.add(value);
      }
      return values;
    }
  }

  private static TokenLimits limits(Command.CreateToken create, List<Object> values) {
    int rate = ((Long) values.get(1)).intValue();
    if (rate < 0) {
      throw invalid("the rate of a token cannot be negative: " + rate);
    }
    Map<String, String> settings = new HashMap<>();
    for (int i = 0; i < create.settings().size(); i++) {
      String name = SettingDefinition.nameOf(create.settings().get(i));
      String value = new String((byte[]) values.get(2 + i), StandardCharsets.UTF_8);
      if (!SettingDefinition.isOfApplication(name) || settings.put(name, value) != null) {
        throw invalid(
            "a token fixes application settings such as app.tenant, each once; it cannot fix "
                + name);
      }
    }
    return new TokenLimits(
        create.tables().stream()
            .map(name -> new TokenLimits.Relation(name.schema(), name.name()))
            .toList(),
        create.actions(),
        settings,
        rate);
  }

  private static long lifetimeMillis(long micros) {
    long millis = micros / 1000;
    if (millis <= 0 || millis > MAX_LIFETIME.toMillis()) {
      throw invalid(
          "the lifetime of a token must be positive and at most "
              + MAX_LIFETIME.toDays()
              + " days");
    }
    return millis;
  }

  private static void requireUsable(String name, TokenLimits limits, AccessControl access) {
    RoleDefinition role = access.role(name);
    if (role == null) {
      throw new DatabaseException(
          SqlState.UNDEFINED_OBJECT,
          "role \"" + name + "\" does not exist; name one with FOR ROLE");
    }
    if (!role.login()) {
      throw invalid(role + " may not log in; ALTER ROLE it to LOGIN");
    }
    if (role.superuser() && !limits.settings().isEmpty()) {
      throw invalid(
          "row level security does not apply to the superuser "
              + name
              + ", so a setting cannot restrict its token");
    }
  }

  private static void requireRoom(String parent, AccessControl access) {
    String root = parent;
    while (access.token(root) instanceof TokenDefinition token && !token.parent().isEmpty()) {
      root = token.parent();
    }
    if (access.tokens().size() >= MAX_TOKENS
        || (!root.isEmpty() && access.withDerivedTokens(root).size() > MAX_DERIVED_TOKENS)) {
      throw new DatabaseException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "a database has at most "
              + MAX_TOKENS
              + " tokens, and at most "
              + MAX_DERIVED_TOKENS
              + " derive from one; revoke some");
    }
  }

  private static void dropExpired(Transaction transaction, long nowMillis) {
    for (TokenDefinition token : transaction.catalog().access().tokens()) {
      if (token.expiresMillis() <= nowMillis) {
        transaction.change(new CatalogChange.DropToken(token.name()));
      }
    }
  }

  /** SCRAM sends one salt for a user, so a token has that of the role's other verifiers. */
  private String scram(String token, String role, AccessControl access) {
    List<ScramVerifier> others = access.scramVerifiers(role);
    byte[] salt = others.isEmpty() ? PasswordVerifier.salt(random) : others.getFirst().salt();
    return ScramVerifier.of(token, salt, ScramVerifier.ITERATIONS).text();
  }

  private static void require(boolean allowed, String rule) {
    if (!allowed) {
      throw new DatabaseException(SqlState.INSUFFICIENT_PRIVILEGE, "permission denied: " + rule);
    }
  }

  private static DatabaseException invalid(String message) {
    return new DatabaseException(SqlState.INVALID_ARGUMENT, message);
  }
}
