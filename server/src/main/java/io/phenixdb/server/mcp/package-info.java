/**
 * A database for assistants, by the Model Context Protocol over standard input and output: {@link
 * io.phenixdb.server.mcp.McpCommand} is {@code ./phenix mcp}. What an assistant asks arrives as
 * calls of {@link io.phenixdb.server.mcp.Tools} and runs through JDBC.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.server.mcp;

import org.jspecify.annotations.NullMarked;
