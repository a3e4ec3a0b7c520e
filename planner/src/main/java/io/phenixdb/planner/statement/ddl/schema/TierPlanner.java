package io.phenixdb.planner.statement.ddl.schema;

import io.phenixdb.parser.tier.AlterTier;
import io.phenixdb.parser.tier.CreateTier;
import io.phenixdb.parser.tree.OptionEntry;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.Options;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.TierDefinition;
import io.phenixdb.storage.catalog.TierMirror;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.tier.RemoteStores;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/** Plans CREATE TIER and ALTER TIER. */
public record TierPlanner(DdlScope scope) {

  /** Plans CREATE TIER. */
  public Command plan(CreateTier statement) {
    String name = CatalogNames.last(statement.name);
    if (exists(name)) {
      if (statement.ifNotExists) {
        return DdlScope.skipped(statement.title(), "tier \"" + name + "\" already exists");
      }
      throw StatementErrors.at(
          statement.name, SqlState.DUPLICATE_OBJECT, "tier \"" + name + "\" already exists");
    }
    if (!name.matches("[a-z][a-z0-9_]{0,62}")) {
      throw StatementErrors.at(
          statement.name,
          SqlState.INVALID_NAME,
          "\"" + name + "\" cannot name a tier",
          "use small letters, digits and underscores");
    }
    String location = null;
    TierMirror mirror = null;
    for (SqlNode node : statement.options) {
      OptionEntry option = (OptionEntry) node;
      switch (Options.name(option)) {
        case "location" -> location = place(option, Options.text(option));
        case "mirror" -> mirror = mirror(option, Options.text(option));
        default ->
            throw StatementErrors.at(
                option,
                SqlState.INVALID_ARGUMENT,
                "a tier has no option \""
                    + Options.name(option)
                    + "\"; it has location and mirror");
      }
    }
    if (location == null) {
      throw StatementErrors.at(
          statement.name,
          SqlState.INVALID_ARGUMENT,
          "a tier needs a place",
          "write WITH (location = '/path/of/a/folder') or (location = 's3://bucket/prefix')");
    }
    return DdlScope.changed(
        statement.title(),
        List.of(
            new CatalogChange.CreateTier(
                new TierDefinition(scope.newId(), name, location, mirror))));
  }

  /** Plans ALTER TIER, which begins or ends a mirror. */
  public Command plan(AlterTier statement) {
    String name = CatalogNames.last(statement.name);
    TierDefinition tier =
        scope.catalog().tiers().stream()
            .filter(each -> each.name().equals(name))
            .findFirst()
            .orElseThrow(() ->
                StatementErrors.at(
                    statement.name,
                    SqlState.UNDEFINED_OBJECT,
                    "there is no tier \"" + name + "\" of your own"));
    TierMirror mirror = tier.mirror();
    for (SqlNode node : statement.options) {
      OptionEntry option = (OptionEntry) node;
      if (!Options.name(option).equals("mirror")) {
        throw StatementErrors.at(
            option,
            SqlState.INVALID_ARGUMENT,
            "a tier's " + Options.name(option) + " cannot be changed; its mirror can");
      }
      mirror = statement.reset ? null : mirror(option, Options.text(option));
    }
    return DdlScope.changed(
        statement.title(),
        List.of(
            new CatalogChange.AlterTier(
                new TierDefinition(tier.id(), tier.name(), tier.location(), mirror))));
  }

  private static TierMirror mirror(SqlNode node, String text) {
    for (TierMirror mirror : TierMirror.values()) {
      if (mirror.name().equalsIgnoreCase(text)) {
        return mirror;
      }
    }
    throw StatementErrors.at(
        node,
        SqlState.INVALID_ARGUMENT,
        "a tier has no mirror in the format \"" + text + "\"; write 'parquet' or 'iceberg'");
  }

  private boolean exists(String name) {
    return Arrays.stream(Tier.values()).anyMatch(tier -> tier.name().equalsIgnoreCase(name))
        || scope.catalog().tiers().stream().anyMatch(tier -> tier.name().equals(name));
  }

  /** A folder, or the address of an object store, which the engine knows or does not. */
  private static String place(SqlNode place, String location) {
    if (RemoteStores.isRemote(location)) {
      return location;
    }
    try {
      if (Path.of(location).isAbsolute()) {
        return location;
      }
    } catch (InvalidPathException e) {
      throw wrong(place, location);
    }
    throw wrong(place, location);
  }

  private static RuntimeException wrong(SqlNode place, String location) {
    return StatementErrors.at(
        place,
        SqlState.INVALID_ARGUMENT,
        "the location of a tier must be the absolute path of a folder or s3://bucket/prefix, not "
            + location);
  }

  /** The change that DROP TIER makes; null where there is none and that is no error. */
  static @Nullable CatalogChange drop(DdlScope scope, SqlIdentifier node) {
    String name = CatalogNames.last(node);
    if (Arrays.stream(Tier.values()).anyMatch(tier -> tier.name().equalsIgnoreCase(name))) {
      throw StatementErrors.at(
          node, SqlState.INVALID_ARGUMENT, "tier " + name + " cannot be dropped: it is predefined");
    }
    return scope.catalog().tiers().stream().anyMatch(tier -> tier.name().equals(name))
        ? new CatalogChange.DropTier(name)
        : null;
  }
}
