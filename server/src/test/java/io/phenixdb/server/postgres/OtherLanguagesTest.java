package io.phenixdb.server.postgres;

import static io.phenixdb.server.postgres.Programs.need;
import static io.phenixdb.server.postgres.Programs.python;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Clients of other languages, where they are installed: Debian's packages are postgresql-client,
 * python3-psycopg, python3-psycopg2, ruby-pg and libdbd-pg-perl; node's is pg.
 */
@Tag("long")
class OtherLanguagesTest {
  private static RunningServer server;
  @TempDir private Path folder;

  @BeforeAll
  static void start() {
    server = RunningServer.start();
    server.run(
        "CREATE USER ann PASSWORD 'secret'",
        "CREATE TABLE item (id INT PRIMARY KEY, name TEXT, price NUMERIC(8, 2), v VECTOR(2))",
        "INSERT INTO item VALUES (1, 'cup', 2.50, '[1,0]'), (2, 'pot', 9.00, '[0,1]')",
        "GRANT SELECT, INSERT, UPDATE, DELETE ON item TO ann");
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  private String run(String script, String... command) throws IOException, InterruptedException {
    return new Programs(server, folder, "ann", "secret").run(script, command);
  }

  @Test
  void psqlRunsScriptsAndCopies() throws Exception {
    need("psql", "psql", "--version");
    String said =
        run(
            """
            SELECT name, price FROM item WHERE id = 1;
            BEGIN;
            INSERT INTO item VALUES (1, 'again', 0, NULL);
            COMMIT;
            \\copy (SELECT id, name FROM item ORDER BY id) to 'items.txt'
            DELETE FROM item WHERE id = 2;
            \\copy item (id, name) from stdin
            2\tkettle
            \\.
            SELECT * FROM item ORDER BY id \\gx
            """,
            "psql",
            "-X",
            "-q",
            "-A",
            "-t",
            "-v",
            "VERBOSITY=sqlstate");
    assertEquals(
        """
        cup|2.50
        ERROR:  23505
        id|1
        name|cup
        price|2.50
        v|[1,0]

        id|2
        name|kettle
        price|
        v|\
        """,
        said);
    assertEquals("1\tcup\n2\tpot\n", Files.readString(folder.resolve("items.txt")));
    server.run("UPDATE item SET name = 'pot', price = 9, v = '[0,1]' WHERE id = 2");
  }

  @Test
  void pythonRunsStatementsPipelinesAndCursors() throws Exception {
    String python = python("psycopg");
    String said =
        run(
            """
            import datetime, decimal, psycopg
            with psycopg.connect() as connection:
                rows = connection.execute("SELECT id, price FROM item WHERE name = %s", ["pot"])
                print(rows.fetchall())
                moment = datetime.datetime(2024, 2, 29, 12, tzinfo=datetime.timezone.utc)
                with connection.cursor(binary=True) as cursor:
                    cursor.execute("SELECT %s, %s, %s", [moment, 7, [1, 2]])
                    print(cursor.fetchone()[0] == moment)
                with connection.pipeline():
                    cursors = [connection.execute("SELECT %s + 1", [i]) for i in range(3)]
                print([cursor.fetchone()[0] for cursor in cursors])
                with connection.cursor(name="many") as cursor:
                    cursor.execute("SELECT * FROM GENERATE_SERIES(1, %s)", [10])
                    print(cursor.fetchmany(2), len(cursor.fetchall()))
                with connection.cursor() as cursor:
                    with cursor.copy("COPY (SELECT id FROM item ORDER BY id) TO STDOUT") as copy:
                        print(b"".join(copy))
            """,
            python, "-");
    assertEquals(
        """
        [(2, Decimal('9.00'))]
        True
        [1, 2, 3]
        [(1,), (2,)] 8
        b'1\\n2\\n'\
        """,
        said);
  }

  @Test
  void theOlderPythonClientWorksToo() throws Exception {
    String python = python("psycopg2");
    assertEquals(
        "[(2, Decimal('9.00'), '[0,1]')]",
        run(
            """
            import psycopg2
            cursor = psycopg2.connect("").cursor()
            cursor.execute("SELECT id, price, v FROM item WHERE id = ANY(%s)", ([2, 3],))
            print(cursor.fetchall())
            """,
            python, "-"));
  }

  @Test
  void rubyRunsPreparedStatements() throws Exception {
    need("Ruby's pg", "ruby", "-e", "require 'pg'");
    assertEquals(
        "pot",
        run(
            """
            require 'pg'
            connection = PG.connect
            connection.prepare('find', 'SELECT name FROM item WHERE id = $1')
            puts connection.exec_prepared('find', [2]).getvalue(0, 0)
            """,
            "ruby"));
  }

  @Test
  void perlRunsPreparedStatements() throws Exception {
    need("Perl's DBD::Pg", "perl", "-e", "use DBD::Pg");
    assertEquals(
        "pot",
        run(
            """
            use DBI;
            my $connection = DBI->connect('dbi:Pg:', undef, undef, {RaiseError => 1});
            print $connection->selectrow_array('SELECT name FROM item WHERE id = ?', undef, 2);
            """,
            "perl"));
  }

  @Test
  void nodeRunsPreparedStatements() throws Exception {
    need("node's pg", "node", "-e", "require('pg')");
    assertEquals(
        "[{\"name\":\"pot\"}]",
        run(
            """
            const { Client } = require('pg');
            (async () => {
              const client = new Client();
              await client.connect();
              const found = await client.query('SELECT name FROM item WHERE id = $1', [2]);
              console.log(JSON.stringify(found.rows));
              await client.end();
            })();
            """,
            "node",
            "-"));
  }
}
