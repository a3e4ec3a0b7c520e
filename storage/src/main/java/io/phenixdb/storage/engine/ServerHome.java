package io.phenixdb.storage.engine;

import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What a database gets from the main database of its server.
 *
 * @param database its own name
 * @param settings what ALTER SYSTEM has set, by names
 * @param audit null if the server keeps no audit trail
 */
public record ServerHome(
    String database, Supplier<Map<String, String>> settings, @Nullable ServerAudit audit) {}
