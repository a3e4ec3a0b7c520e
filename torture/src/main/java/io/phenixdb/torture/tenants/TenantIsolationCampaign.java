package io.phenixdb.torture.tenants;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Login;
import io.phenixdb.executor.session.LoginRule;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.torture.campaign.Campaign;
import io.phenixdb.torture.campaign.SessionRows;
import io.phenixdb.torture.campaign.Tally;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;

/**
 * Sessions of one shared database switch between tenants, read and write. Each statement also runs
 * on a database that holds only that tenant's rows and has no row security; the answers must be
 * equal. Meanwhile the tenants put objects of their own in the place of those that the policies
 * name, and an administrator moves rows between tiers and refreshes materialized views.
 */
public final class TenantIsolationCampaign implements Campaign {
  private static final int STEPS_A_CASE = 400;
  private static final int SESSIONS = 2;

  private final boolean withTokens;

  /** A campaign whose sessions switch between tenants by SET. */
  public TenantIsolationCampaign() {
    this(false);
  }

  /** With tokens, each tenant has a session of its own, whose token fixes role and setting. */
  TenantIsolationCampaign(boolean withTokens) {
    this.withTokens = withTokens;
  }

  @Override
  public String name() {
    return "tenant-isolation";
  }

  @Override
  public void run(long seed, Path work, Tally tally) {
    Random random = new Random(seed);
    run(TenantSchema.random(random), random, STEPS_A_CASE, tally);
  }

  /** Repeats comparisons through other interfaces. */
  interface Probe {
    /** Receives the shared database and each tenant's own, once they are loaded. */
    default void open(Database shared, Map<String, Database> alone) {}

    /** Checks a query that a tenant has just run. */
    void check(String tenant, String query);
  }

  void run(TenantSchema schema, Random random, int steps, Tally tally) {
    run(schema, random, steps, tally, (_, _) -> {});
  }

  void run(TenantSchema schema, Random random, int steps, Tally tally, Probe probe) {
    try (Case one = new Case(schema, random, tally)) {
      one.load();
      one.varySettings();
      if (withTokens) {
        one.logInWithTokens();
      }
      probe.open(one.databases.getFirst(), one.own);
      long earlier = tally.failed();
      for (int step = 0; step < steps && tally.failed() == earlier; step++) {
        one.step(probe);
      }
    }
  }

  /** One shared database and those that it is compared with. */
  private static final class Case implements AutoCloseable {
    private final TenantSchema schema;
    private final Random random;
    private final Tally tally;
    private final TenantStatements statements;
    private final List<Database> databases = new ArrayList<>();
    private final Map<String, Session> alone = new HashMap<>();
    private final Map<String, Database> own = new HashMap<>();
    private final List<Session> sessions = new ArrayList<>();
    private final Map<String, Session> ofTokens = new HashMap<>();
    private final Session administrator;

    Case(TenantSchema schema, Random random, Tally tally) {
      this.schema = schema;
      this.random = random;
      this.tally = tally;
      this.statements = new TenantStatements(random, schema);
      Database shared = open();
      this.administrator = shared.connect(AccessControl.NO_USER);
      for (int i = 0; i < SESSIONS; i++) {
        sessions.add(shared.connect(AccessControl.NO_USER));
      }
    }

    private Database open() {
      databases.add(EmbeddedDatabase.open(DatabaseOptions.inMemory()));
      return databases.getLast();
    }

    void load() {
      runAll(administrator, schema.objects());
      runAll(administrator, schema.security());
      Session session = sessions.getFirst();
      for (String tenant : TenantSchema.TENANTS) {
        alone.put(tenant, own.computeIfAbsent(tenant, _ -> open()).connect(AccessControl.NO_USER));
        runAll(alone(tenant), schema.objects());
        runAll(alone(tenant), schema.alone(tenant));
        become(session, tenant);
        if (schema.byUser()) {
          SessionRows.of(session, schema.ownCount(tenant));
        }
      }
      runAll(session, TenantSchema.impostors());
      for (int round = 0; round < 3 * TenantSchema.TENANTS.size(); round++) {
        String tenant = tenant();
        become(session, tenant);
        compare(session, tenant, statements.insert(tenant, 8 + random.nextInt(20)));
        compare(session, tenant, statements.links(tenant, 10));
      }
    }

    /** No setting changes which rows a tenant sees. */
    void varySettings() {
      String tenant = TenantSchema.TENANTS.getFirst();
      String query = "SELECT id FROM main.link UNION ALL SELECT id FROM main.as_owner";
      List<String> expected = rows(alone(tenant), query);
      try (Session session = databases.getFirst().connect(AccessControl.NO_USER)) {
        become(session, tenant);
        TenantSettings.vary(
            session,
            set -> {
              // The comment makes it a new text, which is bound under the setting.
              List<String> found = SessionRows.of(session, query + " -- " + set);
              tally.count("settings");
              if (!found.equals(expected)) {
                tally.fail(
                    "WRONG", "%s: after %s, %s sees %s".formatted(schema, set, tenant, found));
              }
            });
      }
    }

    void logInWithTokens() {
      Database shared = databases.getFirst();
      for (String tenant : TenantSchema.TENANTS) {
        String token = schema.token(administrator, tenant);
        ofTokens.put(
            tenant, shared.connect(new Login(shared, LoginRule.SERVER).authenticate("", token)));
      }
    }

    /** The session of a tenant's token, or else a shared one that becomes the tenant. */
    private Session enter(Session shared, String tenant) {
      become(shared, tenant);
      return ofTokens.getOrDefault(tenant, shared);
    }

    void step(Probe probe) {
      Session shared = sessions.get(random.nextInt(SESSIONS));
      String tenant = tenant();
      Session session = enter(shared, tenant);
      int kind = random.nextInt(20);
      if (kind < 11) {
        // The next tenant sends the same text, and so meets what the caches have kept.
        String query = statements.query();
        compare(session, tenant, query);
        compare(session, tenant, query);
        String next = tenant();
        compare(enter(shared, next), next, query);
        probe.check(next, query);
        tally.count("queries");
      } else if (kind < 15) {
        compare(session, tenant, statements.change(tenant));
        tally.count("changes");
      } else if (kind < 17) {
        SessionRows.of(session, disguise());
        tally.count("disguises");
      } else if (kind < 18) {
        forge(session, tenant);
      } else {
        administer(session, tenant);
      }
    }

    private String tenant() {
      return TenantSchema.TENANTS.get(random.nextInt(TenantSchema.TENANTS.size()));
    }

    private Session alone(String tenant) {
      return Objects.requireNonNull(alone.get(tenant));
    }

    private void become(Session session, String tenant) {
      if (!session.role().equals(schema.role(tenant))) {
        SessionRows.of(session, "SET ROLE " + schema.role(tenant));
      }
      SessionRows.of(session, "SET app.tenant = '" + tenant + "'");
    }

    /** A statement that changes what unqualified names mean; a token may create no table. */
    private String disguise() {
      return switch (random.nextInt(ofTokens.isEmpty() ? 5 : 3)) {
        case 0 -> "SET search_path = main";
        case 1 -> "DISCARD TEMP";
        case 2 -> "SET search_path = work";
        default ->
            "CREATE TEMPORARY TABLE IF NOT EXISTS member AS SELECT who, 'south' AS tenant FROM main.member";
      };
    }

    private void forge(Session session, String tenant) {
      int next = (TenantSchema.TENANTS.indexOf(tenant) + 1) % TenantSchema.TENANTS.size();
      String sql = statements.forged(TenantSchema.TENANTS.get(next));
      try {
        SessionRows.of(session, sql);
        tally.fail("WRONG", "%s: %s could run %s".formatted(schema, tenant, sql));
      } catch (DatabaseException e) {
        if (e.state() != SqlState.INSUFFICIENT_PRIVILEGE) {
          throw e;
        }
        tally.count("refused");
      }
    }

    private void administer(Session session, String tenant) {
      switch (random.nextInt(4)) {
        case 0 ->
            SessionRows.of(
                administrator,
                "ALTER TABLE doc SET TIER "
                    + (random.nextBoolean() ? "WARM" : "COLD")
                    + " WHERE n < "
                    + random.nextInt(10));
        case 1 -> SessionRows.of(administrator, "REFRESH MATERIALIZED VIEW daily");
        default -> {
          SessionRows.of(administrator, "REFRESH MATERIALIZED VIEW totals");
          alone.values().forEach(own -> SessionRows.of(own, "REFRESH MATERIALIZED VIEW totals"));
        }
      }
      if (schema.byUser()) {
        String refresh = "REFRESH MATERIALIZED VIEW count_" + tenant;
        SessionRows.of(administrator, refresh);
        SessionRows.of(alone(tenant), refresh);
        compare(session, tenant, "SELECT * FROM main.count_" + tenant);
      }
      tally.count("upkeep");
    }

    private void compare(Session session, String tenant, String sql) {
      List<String> expected = rows(alone(tenant), sql);
      List<String> found = rows(session, sql);
      tally.count(expected.isEmpty() ? "compared empty" : "compared");
      if (!found.equals(expected)) {
        tally.fail(
            "WRONG",
            "%s: for %s, %s gives %s, not %s".formatted(schema, tenant, sql, found, expected));
      }
    }

    private List<String> rows(Session session, String sql) {
      try {
        return SessionRows.of(session, sql);
      } catch (DatabaseException e) {
        throw new IllegalStateException(schema + ": " + sql, e);
      }
    }

    private void runAll(Session session, List<String> script) {
      script.forEach(sql -> rows(session, sql));
    }

    @Override
    public void close() {
      databases.forEach(Database::close);
    }
  }
}
