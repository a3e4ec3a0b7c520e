package io.phenixdb.parser.tree;

/** A record in a field of a {@link SyntaxNode}, whose components count as fields of that node. */
public interface NodePart {}
