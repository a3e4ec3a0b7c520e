package io.phenixdb.server.postgres.session;

import io.phenixdb.parser.text.SqlTokens;
import io.phenixdb.planner.catalog.system.PostgresType;
import java.util.Arrays;

/**
 * Finds the parameters that a text casts to {@code oid[]}. The engine takes them for arrays of
 * BIGINT, but asyncpg must be told their own type: it looks up every other one with such a
 * parameter. Stateless.
 */
final class ObjectIdParameters {
  private static final String CAST = "::oid[]";
  private static final int MAX_PARAMETERS = 65_535;
  private static final int MAX_TOKEN_LENGTH = ("$" + MAX_PARAMETERS).length();

  private ObjectIdParameters() {}

  /** The OIDs that a client has declared, and those of such parameters. */
  static int[] declared(String text, int[] ofClient) {
    if (!text.contains(CAST)) {
      return ofClient;
    }
    int[] declared = ofClient;
    for (SqlTokens token = new SqlTokens(text); token.next(); ) {
      int number =
          token.kind() == SqlTokens.Kind.PARAMETER
                  && token.end() - token.start() <= MAX_TOKEN_LENGTH
                  && text.startsWith(CAST, token.end())
              ? Integer.parseInt(token.text().substring(1))
              : 0;
      if (number > 0 && number <= MAX_PARAMETERS) {
        declared = Arrays.copyOf(declared, Math.max(declared.length, number));
        if (declared[number - 1] == 0) {
          declared[number - 1] = (int) PostgresType.OID.arrayOid();
        }
      }
    }
    return declared;
  }
}
