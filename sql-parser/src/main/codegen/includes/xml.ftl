<#-- The functions of SQL/XML that have keywords among their arguments. -->

SqlNode XmlCall() :
{
    final Span s;
    final String name;
    final List<SqlNode> arguments = new ArrayList<SqlNode>();
    SqlNode type = null;
}
{
    <IDENTIFIER> { s = span(); name = token.image.toLowerCase(Locale.ROOT); }
    (
        LOOKAHEAD({ getToken(0).image.equalsIgnoreCase("XMLFOREST") })
        <LPAREN> XmlNamedValues(arguments)
    |
        LOOKAHEAD({ getToken(0).image.equalsIgnoreCase("XMLEXISTS") })
        <LPAREN> XmlPassing(arguments)
    |
        LOOKAHEAD(2)
        <LPAREN> <NAME> XmlNameAndContent(arguments, name.equals("xmlelement"))
    |
        <LPAREN> <IDENTIFIER>
        { arguments.add(SqlLiteral.createBoolean(token.image.equalsIgnoreCase("DOCUMENT"), getPos())); }
        AddExpression(arguments, ExprContext.ACCEPT_SUB_QUERY)
        [ <AS> type = DataType() | LOOKAHEAD({ getToken(2).image.equalsIgnoreCase("WHITESPACE") }) ( <PRESERVE> | <IDENTIFIER> ) <IDENTIFIER> ]
    )
    <RPAREN>
    {
        final SqlNode call = FunctionOperator.call(name, s.end(this), arguments);
        return type == null ? call : SqlStdOperatorTable.CAST.createCall(s.end(this), call, type);
    }
}

/** name [, XMLATTRIBUTES(...)] [, content, ...]. An element's attributes follow their number. */
void XmlNameAndContent(List<SqlNode> arguments, boolean element) :
{
    final SqlIdentifier name;
}
{
    name = XmlLabel() { arguments.add(XmlSyntax.name(name)); }
    [
        LOOKAHEAD({ getToken(1).kind == COMMA && getToken(2).image.equalsIgnoreCase("XMLATTRIBUTES") })
        <COMMA> <IDENTIFIER> <LPAREN> XmlNamedValues(arguments) <RPAREN>
    ]
    {
        if (element) {
            arguments.add(1, SqlLiteral.createExactNumeric(String.valueOf(arguments.size() / 2), getPos()));
        }
    }
    ( <COMMA> AddExpression(arguments, ExprContext.ACCEPT_SUB_QUERY) )*
}

/** A name, which may be a reserved word. */
SqlIdentifier XmlLabel() :
{
    final SqlIdentifier name;
}
{
    ( LOOKAHEAD({ getToken(1).image.matches("[A-Za-z_]+") }) name = ReservedLabel() | name = SimpleIdentifier() )
    { return name; }
}

/** value [AS name], ... */
void XmlNamedValues(List<SqlNode> arguments) :
{
}
{
    XmlNamedValue(arguments) ( <COMMA> XmlNamedValue(arguments) )*
}

void XmlNamedValue(List<SqlNode> arguments) :
{
    final SqlNode value;
    SqlIdentifier name = null;
}
{
    value = Expression(ExprContext.ACCEPT_SUB_QUERY)
    [ <AS> name = XmlLabel() ]
    { arguments.addAll(XmlSyntax.named(value, name)); }
}

/** path PASSING [BY {REF | VALUE}] document [BY {REF | VALUE}]. */
void XmlPassing(List<SqlNode> arguments) :
{
}
{
    AddExpression(arguments, ExprContext.ACCEPT_SUB_QUERY)
    ( <PASSING> | <COMMA> )
    [ LOOKAHEAD(2) <BY> ( <REF> | <VALUE> ) ]
    AddExpression(arguments, ExprContext.ACCEPT_SUB_QUERY)
    [ <BY> ( <REF> | <VALUE> ) ]
}

/** XMLTABLE([XMLNAMESPACES(uri AS prefix, ...),] path PASSING document COLUMNS column, ...). */
SqlNode XmlTableReference() :
{
    final Span s;
    final List<SqlNode> source = new ArrayList<SqlNode>();
    final List<SqlNode> namespaces = new ArrayList<SqlNode>();
    final List<XmlSyntax.Column> columns = new ArrayList<XmlSyntax.Column>();
}
{
    SimpleIdentifier() { s = span(); } <LPAREN>
    [
        LOOKAHEAD({ wordAhead("XMLNAMESPACES") })
        <IDENTIFIER> <LPAREN> XmlNamedValues(namespaces) <RPAREN> <COMMA>
    ]
    XmlPassing(source)
    <COLUMNS> XmlTableColumn(columns) ( <COMMA> XmlTableColumn(columns) )*
    <RPAREN>
    { return XmlSyntax.table(source, namespaces, columns, s.end(this)); }
}

void XmlTableColumn(List<XmlSyntax.Column> columns) :
{
    final SqlIdentifier name;
    SqlDataTypeSpec type = null;
    SqlNode path = null;
    SqlNode otherwise = null;
    boolean required = false;
}
{
    name = SimpleIdentifier()
    (
        <FOR> <ORDINALITY>
    |
        type = DataType()
        (
            <PATH> path = Expression(ExprContext.ACCEPT_SUB_QUERY)
        |
            <DEFAULT_> otherwise = Expression(ExprContext.ACCEPT_SUB_QUERY)
        |
            [ <NOT> { required = true; } ] <NULL>
        )*
    )
    { columns.add(new XmlSyntax.Column(name, type, path, otherwise, required)); }
}
