package io.phenixdb.jdbc.value;

/** A parameter in PostgreSQL's text form, with the name of its type in {@code pg_type}. */
public record TypedText(String type, String text) {}
