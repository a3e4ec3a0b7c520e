package io.phenixdb.server.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.phenixdb.server.web.ConsolePage.Loss;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What the console says and does when requests, sessions and logins are lost. */
@Tag("long")
class ConsoleSessionTest extends ServedConsole {
  private static final String BALANCES = "SELECT bal FROM acct ORDER BY id";
  private static final String DEBIT = "BEGIN; UPDATE acct SET bal = bal - 50 WHERE id = 1";
  private static final String CREDIT = "UPDATE acct SET bal = bal + 50 WHERE id = 2";

  @BeforeEach
  void createAccounts() {
    sql(
        "CREATE TABLE acct (id INT PRIMARY KEY, bal INT, tenant TEXT)",
        "INSERT INTO acct VALUES (1, 100, 'south'), (2, 200, 'north')");
  }

  private void createTenants() throws Exception {
    sql(
        "CREATE TABLE payroll AS SELECT n FROM generate_series(1, 77) AS g (n)",
        "CREATE POLICY own ON acct USING (tenant = CURRENT_USER)",
        "ALTER TABLE acct ENABLE ROW LEVEL SECURITY",
        "GRANT ALL ON acct TO public",
        "CREATE USER north PASSWORD 'north-secret'",
        "CREATE USER south PASSWORD 'south-secret'");
    page.open(server);
  }

  @ParameterizedTest
  @EnumSource(names = {"REQUEST", "ANSWER", "DUPLICATE"})
  void aLostRequestNeitherSplitsATransactionNorRunsTwice(Loss loss) throws Exception {
    assertEquals("Auto-commit", page.text(".transaction"));
    page.run(DEBIT);
    page.lose("run", 1, loss);
    assertHas("1 row in", page.run(CREDIT));
    assertEquals("In a transaction", page.text(".transaction"));
    assertEquals("100, 200", sql(BALANCES));
    page.run("COMMIT");
    assertEquals("Auto-commit", page.text(".transaction"));
    assertEquals("50, 250", sql(BALANCES));
  }

  @ParameterizedTest
  @CsvSource({"REQUEST, never reached the server, 200", "ANSWER, 1 row in, 250"})
  void theOutcomeOfAnUnansweredStatementCanBeFoundOut(Loss loss, String told, int balance)
      throws Exception {
    page.run(DEBIT);
    page.lose("run", 3, loss);
    assertHas("may or may not have run", page.run(CREDIT + "; COMMIT"));
    page.click("Find out");
    page.awaitText(".results", told);
    page.run("SELECT bal FROM acct WHERE id = 2");
    assertEquals(List.of(String.valueOf(balance)), page.firstRow());
    page.run("ROLLBACK");
    assertEquals("100, 200", sql(BALANCES));
  }

  @Test
  void aRestartIsNamedAndTheRestOfItsTransactionIsRefused() throws Exception {
    page.run(DEBIT);
    restartAround(() -> {});
    page.run("COMMIT");
    assertHas(
        "Your transaction was rolled back", page.awaitText(".notice", "The server has restarted."));
    assertEquals("Transaction lost", page.text(".transaction"));
    assertHas("Nothing was run", page.run(CREDIT));
    page.keepAllLooks("lost");
    assertEquals("100, 200", sql(BALANCES));
    page.click("Continue");
    assertHas("1 row in", page.run(CREDIT));
  }

  @Test
  void aCommitThatMeetsACrashHasAnUnknownOutcome() throws Exception {
    page.run(DEBIT);
    page.lose("run", 3, Loss.ANSWER);
    page.run("COMMIT");
    restartAround(() -> {});
    page.click("Find out");
    page.awaitText(".notice", "It is not known whether the last statement was completed.");
  }

  @Test
  void theDashboardTellsOfARestartAndGoesOn() throws Exception {
    page.run(DEBIT);
    page.click("Dashboard");
    page.await(".card");
    restartAround(() -> {});
    page.awaitText(".notice", "The server has restarted. Your transaction was rolled back.");
    sql("CREATE TABLE later AS SELECT 1 AS n");
    page.awaitText(".dashboard", "later");
  }

  @Test
  void aSessionThatIsEndedFromOutsideSaysSo() throws Exception {
    page.run(DEBIT);
    sql(
        "SELECT pg_terminate_backend(session_id) FROM sys.sessions WHERE application_name = 'web console' AND in_transaction");
    page.run(CREDIT);
    assertHas("Your transaction was rolled back.", page.text(".notice"));
    assertEquals("100, 200", sql(BALANCES));
  }

  @Test
  void theScriptThatCreatesTheFirstUserRunsToItsEnd() throws Exception {
    page.run(
        "CREATE USER alice PASSWORD 'alice-secret'; CREATE USER admin PASSWORD 'admin-secret' SUPERUSER; SELECT count(*) FROM acct");
    assertEquals(List.of("2"), page.firstRow());
    page.awaitText(".notice", "now needs a login");
    page.reloadBy(() -> page.click("Log in"));
    page.keepAllLooks("login");
    page.logIn("admin", "admin-secret");
    assertEquals("admin", page.text(".user"));
  }

  @Test
  void aPasswordChangeEndsTheSessionAndItsLocks() throws Exception {
    createTenants();
    page.logIn("south", "south-secret");
    page.run(DEBIT);
    // This waits for the lock, which goes although the page sends nothing.
    sql("ALTER USER south PASSWORD 'other-secret'", "UPDATE acct SET bal = bal + 1 WHERE id = 1");
    page.start("COMMIT");
    assertHas(
        "Your transaction was rolled back",
        page.awaitText(".login-page .notice", "the password was changed."));
    assertEquals("101, 200", sql(BALANCES));
  }

  @Test
  void aTenantSeesNeitherTheCountsNorTheStatementsOfOthers() throws Exception {
    createTenants();
    page.logIn("north", "north-secret");
    assertEquals(List.of(), page.texts(".schema summary small"));
    page.run("SELECT 'northern literal'");
    page.click("Dashboard");
    page.awaitText(".dashboard", "No tables");
    page.keepAllLooks("tenant");
    page.click("Query");
    page.reloadBy(() -> page.click("Log out"));
    assertEquals(
        "0", sql("SELECT count(*) FROM sys.recent_statements WHERE sql_state IS NOT NULL"));
    page.logIn("south", "south-secret");
    page.click("History");
    assertFalse((page.editorText() + page.text(".history")).contains("northern"));
    page.reloadBy(() -> page.click("Log out"));
    page.logIn("north", "north-secret");
    assertEquals("SELECT 'northern literal'", page.editorText());
  }

  @Test
  void aTabDoesNotRunAsTheUserWhoHasLoggedInWithAnother() throws Exception {
    createTenants();
    page.logIn("south", "south-secret");
    page.run(DEBIT);
    try (Browser tab = browser.newTab()) {
      ConsolePage other = new ConsolePage(tab);
      other.open(server);
      other.reloadBy(() -> other.click("Log out"));
      other.logIn("north", "north-secret");
    }
    browser.toFront();
    page.start(CREDIT);
    assertHas(
        "Your transaction was rolled back",
        page.awaitText(".login-page .notice", "Another user has logged in"));
    assertEquals("100, 200", sql(BALANCES));
  }

  @Test
  void aBranchIsMadeTriedAndDropped() throws Exception {
    page.click("Branch");
    page.fill("dialog input", "shop");
    page.keepAllLooks("branch");
    page.click("Make the branch");
    page.await("dialog .error");
    page.fill("dialog input", "trial");
    page.reloadBy(() -> page.click("Make the branch"));
    assertEquals(List.of("trial"), page.texts(".databases :checked"));
    assertHas("2 rows in", page.run("DELETE FROM acct"));
    assertHas("0A000", page.run("DELETE FROM shop.main.acct"));
    page.reloadBy(() -> page.fill(".databases select", "shop"));
    assertHas("0A000", page.run("DROP TABLE trial.main.acct"));
    assertEquals("100, 200", sql(BALANCES));
    page.open(server.httpUrl() + "/?database=trial");
    page.run("SELECT count(*) FROM acct");
    assertEquals(List.of("0"), page.firstRow());
    page.click("Drop");
    page.fill("dialog input", "trial");
    // A page that was left while it connected has left a session behind.
    page.browser()
        .evaluate("import('./api.js').then(api => api.call('connect', {database: 'trial'}))");
    page.reloadBy(() -> page.click("Drop the database"));
    assertEquals(List.of("shop"), page.texts(".databases option"));
    page.open(server.httpUrl() + "/console/?database=trial");
    assertHas("trial", page.text(".login-page .error"));
  }

  @Test
  void anIdleBlockerIsEndedFromTheDashboard() throws Exception {
    try (Connection holder = DriverManager.getConnection(server.jdbcUrl());
        Statement statement = holder.createStatement()) {
      statement.execute("BEGIN");
      statement.execute("DELETE FROM acct");
      page.start(CREDIT);
      page.click("Dashboard");
      page.click("End");
      page.click("End the session");
      page.click("Query");
      assertHas("1 row in", page.results());
    }
    assertEquals("100, 250", sql(BALANCES));
  }
}
